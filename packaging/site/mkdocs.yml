# The build script copies the pages to docs_dir. hooks.py derives the navigation from docs/README.md.
site_name: Tarn
site_url: !ENV [TARN_SITE_URL, '']
docs_dir: target/pages
site_dir: target/site
hooks: [hooks.py]

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false # The default fonts come from a CDN.
  icon:
    logo: material/database
  features: [content.code.copy, navigation.footer, navigation.sections, navigation.tabs, search.highlight]
  palette:
    - media: '(prefers-color-scheme: light)'
      scheme: default
      primary: teal
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      primary: teal
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra_css: [assets/site.css]
extra:
  polyfills: [assets/iframe-worker.js] # Lets the search run from a file: URL.

plugins:
  - search: {separator: '[\s\-,:=()\[\]/]+'}
  - offline

markdown_extensions:
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # GitHub's anchors
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ''}
