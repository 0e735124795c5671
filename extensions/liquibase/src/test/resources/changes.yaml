databaseChangeLog:
  - include: {file: reversible.yaml}
  - changeSet: {id: tag, author: test, changes: [tagDatabase: {tag: created}]}
  - changeSet:
      id: change
      author: test
      preConditions:
        - dbms: {type: tarn}
        - tableExists: {tableName: person}
        - columnExists: {tableName: person, columnName: born}
        - viewExists: {viewName: roster}
        - indexExists: {indexName: person_born}
        - sequenceExists: {sequenceName: ticket}
        - primaryKeyExists: {tableName: pet}
        - foreignKeyConstraintExists: {foreignKeyTableName: pet, foreignKeyName: pet_owner}
        - uniqueConstraintExists: {tableName: person, constraintName: person_name}
        - not: [columnExists: {tableName: person, columnName: missing}]
      changes:
        - loadData: {tableName: person, file: people.csv}
        - insert:
            tableName: person
            columns: [column: {name: name, value: Eve}, column: {name: photo, valueBlobFile: people.csv}]
        - update: {tableName: person, columns: [column: {name: name, value: Changed}], where: id = 10}
        - delete: {tableName: person, where: id = 11}
        - loadUpdateData: {tableName: person, file: people.csv, primaryKey: id}
        - modifyDataType: {tableName: person, columnName: ticket, newDataType: varchar(9)}
        - mergeColumns:
            {tableName: person, column1Name: notes, column2Name: ticket, joinString: '-', finalColumnName: memo,
             finalColumnType: text}
        - addAutoIncrement: {tableName: pet, columnName: id, columnDataType: int}
        - alterSequence: {sequenceName: ticket, incrementBy: 3}
        - renameSequence: {oldSequenceName: ticket, newSequenceName: receipt}
        - setColumnRemarks: {tableName: pet, columnName: id, remarks: Key}
        - dropAllForeignKeyConstraints: {baseTableName: pet}
