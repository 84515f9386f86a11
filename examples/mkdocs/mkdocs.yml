site_name: Distributed systems
theme:
  name: material
  # Otherwise the theme loads its fonts from another site.
  font: false
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: { icon: material/weather-night, name: Switch to dark mode }
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: { icon: material/weather-sunny, name: Switch to light mode }
markdown_extensions:
  # Without this entry, Material drops the name of the block.
  - pymdownx.superfences:
      custom_fences:
        - name: faultline
          class: faultline
          format: !!python/name:pymdownx.superfences.fence_code_format
