databaseChangeLog:
  - changeSet:
      id: backfill
      author: test
      changes:
        - addColumn:
            tableName: orders
            columns:
              - column: {name: cents, type: int}
        - update:
            tableName: orders
            columns:
              - column: {name: cents, valueComputed: total * 100}
        - addNotNullConstraint: {tableName: orders, columnName: cents}
        - dropColumn: {tableName: orders, columnName: total}
