version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # The editor's modules only work in matching versions.
      editor:
        patterns: ["org.mvnpm.at.codemirror:*", "org.mvnpm.at.lezer:*", "org.mvnpm:codemirror"]
      others:
        patterns: ["*"]
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /scripts/vim
    schedule:
      interval: weekly
  - package-ecosystem: gomod
    directory: /engine/runner/src/main/resources/onsite/runner/go/gods
    schedule:
      interval: weekly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
