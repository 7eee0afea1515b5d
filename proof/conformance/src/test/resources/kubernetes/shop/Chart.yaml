# A parent chart. The scenario puts a packaged barnabas into charts/.
apiVersion: v2
name: shop
version: 1.0.0
dependencies:
  - {name: barnabas, version: '>=0.3.0'}
