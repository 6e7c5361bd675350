# Publishes the site on GitHub Pages; see docs/guides/installing.md.
# To publish each push, add `push: { branches: [main] }` under `on`.
name: Publish

on:
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: pages

jobs:
  publish:
    runs-on: ubuntu-latest
    container: node:26-bookworm # runs as root, so it can install the fonts for previews
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # older engines are built from their commits
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - id: pages
        uses: actions/configure-pages@v6
      - run: apt-get update && apt-get install -y fonts-dejavu-core fonts-noto-cjk
      - run: npm run build -- --releases --url "$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
