databaseChangeLog:
  - changeSet:
      id: migration
      author: test
      changes:
        - addColumn:
            tableName: orders
            columns:
              - column: {name: region, type: varchar(8), defaultValue: eu, constraints: {nullable: false}}
        - modifyDataType: {tableName: orders, columnName: total, newDataType: "decimal(12, 2)"}
        - createTable:
            tableName: regions
            columns:
              - column: {name: name, type: varchar(8), constraints: {primaryKey: true}}
        - insert:
            tableName: regions
            columns:
              - column: {name: name, value: eu}
        - createIndex:
            tableName: orders
            indexName: orders_region
            columns:
              - column: {name: region}
              - column: {name: total}
        - addNotNullConstraint: {tableName: orders, columnName: total}
        - addUniqueConstraint: {tableName: orders, columnNames: total}
