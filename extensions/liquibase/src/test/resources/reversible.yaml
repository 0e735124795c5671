databaseChangeLog:
  - changeSet:
      id: create
      author: test
      changes:
        - createSequence: {sequenceName: ticket, startValue: 5, incrementBy: 2, cacheSize: 10, dataType: bigint}
        - createTable:
            tableName: person
            remarks: People
            columns:
              - column: {name: id, type: bigint, autoIncrement: true, startWith: 100, constraints: {primaryKey: true}}
              - column: {name: name, type: nvarchar(50), remarks: Name, constraints: {nullable: false}}
              - column: {name: active, type: boolean, defaultValueBoolean: true}
              - column: {name: born, type: date}
              - column: {name: seen, type: datetime, defaultValueComputed: current_timestamp}
              - column: {name: ticket, type: int, defaultValueSequenceNext: ticket}
              - column: {name: photo, type: blob}
              - column: {name: notes, type: clob}
              - column: {name: token, type: uuid}
              - column: {name: balance, type: currency}
              - column: {name: ratio, type: double}
              - column: {name: details, type: jsonb}
              - column: {name: alias, type: varchar}
              - column: {name: tags, type: 'text[]'}
        - createTable: {tableName: animal, columns: [column: {name: id, type: int}]}
        - renameTable: {oldTableName: animal, newTableName: pet}
        - addColumn:
            tableName: pet
            columns: [column: {name: keeper, type: bigint}, column: {name: kind, type: varchar(9)}]
        - renameColumn: {tableName: pet, oldColumnName: keeper, newColumnName: owner}
        - addPrimaryKey: {tableName: pet, columnNames: id}
        - addNotNullConstraint: {tableName: pet, columnName: kind, defaultNullValue: cat}
        - addDefaultValue: {tableName: pet, columnName: kind, defaultValue: cat}
        - addUniqueConstraint: {tableName: person, columnNames: name, constraintName: person_name}
        - addForeignKeyConstraint:
            constraintName: pet_owner
            baseTableName: pet
            baseColumnNames: owner
            referencedTableName: person
            referencedColumnNames: id
            onDelete: CASCADE
        - createIndex: {tableName: person, indexName: person_born, columns: [column: {name: born, descending: true}]}
        - createView: {viewName: listing, selectQuery: select id from person, replaceIfExists: true}
        - renameView: {oldViewName: listing, newViewName: roster}
        - addLookupTable: {existingTableName: pet, existingColumnName: kind, newTableName: kind, newColumnName: name}
