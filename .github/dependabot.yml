# Proposes updates. They wait a week, since a bad release is mostly withdrawn by then.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      minor:
        update-types: [minor, patch]
    # Node's major version moves by hand, together with the Dockerfile.
    ignore:
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
      # Version 1.0.2 is an older, unrelated package that had the same name.
      - dependency-name: emulate
        versions: ['1.0.2']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
