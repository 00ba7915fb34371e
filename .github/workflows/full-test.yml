# Start this by hand before a release, and after a change to how pictures are drawn.
# It runs every seed and every sweep, and then fresh seeds, which it prints.
name: Full test

on:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: .ci/run --full
    runs-on: ubuntu-latest
    timeout-minutes: 150
    container:
      image: node:26-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run --full
        env:
          # Firefox won't run as root in a home folder that belongs to another user.
          HOME: /root
