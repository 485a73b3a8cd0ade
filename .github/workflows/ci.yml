# Runs .ci/run on every change, and tries the image. The long tests run on main and for a release.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # .ci/run can only install these as root.
      - run: sudo apt-get update -qq && sudo apt-get install -qq postgresql prometheus prometheus-alertmanager
      - run: .ci/run
      - run: npm run test:long
        if: github.event_name != 'pull_request'

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --tag nines .
      - run: docker run --rm nines node src/main.ts ask "/budget 99.9 30d 47m" | grep "Over budget"
