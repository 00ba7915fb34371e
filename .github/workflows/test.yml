# Runs the tests of .ci/run, in parallel, for each pull request and each push to main.
# They include a fixed sample of each seed range and sweep. full-test.yml runs the rest.
name: Test

on:
  # pages.yml runs this for each push to main.
  workflow_call:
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
        script:
          - test
          - test:extended -- --part slow
          - test:extended -- --part browser:1/2
          - test:extended -- --part browser:2/2
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # When run as root on Debian, the tests install the browsers they need.
    container:
      image: node:26-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      - run: npm run ${{ matrix.script }}
        env:
          # Firefox won't run as root in a home folder that belongs to another user.
          HOME: /root
