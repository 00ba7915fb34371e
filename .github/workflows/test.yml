name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: npm run ${{ matrix.script }}
    strategy:
      fail-fast: false
      matrix:
        script: [test, 'test:extended']
    runs-on: ubuntu-latest
    timeout-minutes: 30
    # Use the oldest supported version of Node. When run as root on Debian, the tests install the browsers they need.
    container:
      image: node:20-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      - run: npm run ${{ matrix.script }}
        env:
          # Firefox won't run as root in a home folder that belongs to another user.
          HOME: /root
