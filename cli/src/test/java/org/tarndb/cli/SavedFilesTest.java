package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.cli.ShellRun.csv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports of files as spreadsheets, banks and scripts write them. In the tables, a tilde is a line break. */
class SavedFilesTest {
    @TempDir
    Path directory;

    private String script(String name, String content, @Nullable String columns, @Nullable String options)
            throws IOException {
        Path file = Files.writeString(
                directory.resolve(name), content.replace("~", "\r\n").replace('→', '\t'));
        return (columns == null ? "" : "CREATE TABLE t (" + columns + ");\n") + "\\import '" + file + "' t "
                + (options == null ? "" : options) + "\nTABLE t;";
    }

    private static void assertLoads(String script, String rows) {
        assertEquals(rows + "~", csv(script).replace('\n', '~'));
    }

    private static void assertRejects(String script, String message) {
        ShellRun run = ShellRun.of(script, "--continue-on-error", "--format=csv");
        assertTrue(run.err().contains(message), run.err());
        assertTrue(run.out().lines().count() <= 1, run.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sep=;~item;qty~Tea;3~                          |                  | item,qty~Tea,3
            "sep=;"~a,b;qty~x,y;3~                         |                  | a_b,qty~"x,y",3
            ~item,qty~Tea,3~~ ~,~Salt,4~,~                 |                  | item,qty~Tea,3~Salt,4
            item,qty,,~Tea,3,,~                            |                  | item,qty~Tea,3
            ,,~,item,qty~,Tea,3~                           |                  | item,qty~Tea,3
            ,a,b,~,x,3,~                                   | a text, b int    | a,b~x,3
            item;qty~Tea;3;~                               |                  | item,qty~Tea,3
            item;qty;~Tea;3~                               |                  | item,qty~Tea,3
            item,qty~Tea,3~item,qty~Salt,4~                |                  | item,qty~Tea,3~Salt,4
            ,item~0,Tea~1,Salt                             |                  | column1,item~0,Tea~1,Salt
            item→qty~Pipe 3/4"→3~Salt→4                    |                  | item,qty~"Pipe 3/4""\",3~Salt,4
            "item", "qty"~"Tea, green", "3"                |                  | item,qty~"Tea, green",3
            item;"a,b"~Tea;"c,d"                           |                  | item,a_b~Tea,"c,d"
            label,xmin,XMax~cat,1,30                       |                  | label,xmin_,xmax_~cat,1,30
            name,score~Bo,N/A~~Al,3                        |                  | name,score~Bo,N/A~Al,3
            item,kg~Tea,1.200~Salt,3.125                   |                  | item,kg~Tea,1.200~Salt,3.125
            item;kg~Tea;1.200~Salt;0.5                     |                  | item,kg~Tea,1.200~Salt,0.5
            item;price~Tea;3,50                            |                  | item,price~Tea,"3,50"
            a;sold~x;04.03.2024~y;25.12.2024               | a text, sold date | a,sold~x,2024-03-04~y,2024-12-25
            a,sold~x,3/4/2024 1:05 PM~y,12/25/2024 0:00    | a text, sold timestamp | a,sold~x,2024-03-04 13:05:00~y,2024-12-25 00:00:00
            a;price~x;3,50~y;1.200~z;-1 234,5              | a text, price numeric | a,price~x,3.50~y,1200~z,-1234.5
            a,price~x,"$1,234.50"~y,($3.00)~z,2.50-        | a text, price numeric | a,price~x,1234.50~y,-3.00~z,-2.50
            a;price~x;1'234.50~y;1,23,456.00               | a text, price numeric | a,price~x,1234.50~y,123456.00
            a,qty~x,3.0~y,                                 | a text, qty int  | a,qty~x,3~y,
            Q,2024~x,3                                     | q text, "2024" int | q,2024~x,3
            item, qty, ok~Tea, 3, true~" a", ,             |                  | item,qty,ok~Tea,3,t~ a,,
            item,qty~ Tea, 3                               |                  | item,qty~ Tea, 3
            a,b~"---","---"~x,y                            |                  | a,b~---,---~x,y
            a,b,c~---,,~x,y,z                              |                  | a,b,c~---,,~x,y,z
            a,b~" "," "~x,y                                |                  | a,b~ , ~x,y
            item→qty~----→---~Tea→3~----→---               |                  | item,qty~Tea,3~----,---
            """)
    void loadsWithoutOptions(String content, @Nullable String columns, String rows) throws IOException {
        assertLoads(script("in.csv", content, columns, null), rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Stock in March,~item,qty~Tea,3                  |                   | skip=1        | item,qty~Tea,3
            Stock~~item;price~Tea;3,50                      |                   | skip=2        | item,price~Tea,"3,50"
            Stock, March~item;qty~Tea;3                     |                   | skip=1        | item,qty~Tea,3
            Account;Giro~~day;sum~2024-03-04;3              |                   | skip=2        | day,sum~2024-03-04,3
            Account,Giro~item,qty~Tea,3                     |                   | skip=1        | item,qty~Tea,3
            Stock~qty~3~4                                   |                   | skip=1        | qty~3~4
            x,~y,2                                          | a text, b int DEFAULT 1 | header=false | a,b~x,~y,2
            IBAN;DE02~From;01.03.2024~a;b;c~x;y;3           |                   | skip=2        | a,b,c~x,y,3
            Stock,~item,qty~Tea,3                           | item text, qty int | skip=1       | item,qty~Tea,3
            1,2024-03-04~2,2024-03-05                       |                   | header=false  | column1,column2~1,2024-03-04~2,2024-03-05
            Tea,3~Salt,4                                    | a text, b int, c int | header=false | a,b,c~Tea,3,~Salt,4,
            Al,Bonn~Bo,Bonn                                 |                   | header=false  | column1,column2~Al,Bonn~Bo,Bonn
            land,2023~Peru,3                                |                   | header=true   | land,2023~Peru,3
            item,qty~Tea,3~Salt,4~Total,7~                  |                   | footer=1      | item,qty~Tea,3~Salt,4
            item→qty~"Best" tea→3                           |                   | quote=none    | item,qty~""\"Best"" tea",3
            a;sold~x;04.03.2024~y;02.11.2024                | a text, sold date | dates=dmy     | a,sold~x,2024-03-04~y,2024-11-02
            a,sold~x,04/03/24                               | a text, sold date | dates=mdy     | a,sold~x,2024-04-03
            a,sold~x,13-03-24                               | a text, sold date | dates=ymd     | a,sold~x,2013-03-24
            a,sold~x,{04/03/2024}                           | a text, sold date[] | dates=dmy   | a,sold~x,{2024-03-04}
            a;qty;price~x;1.200;3,50~y;950;0,80             |                   | decimal=comma | a,qty,price~x,1200,3.50~y,950,0.80
            a,qty~x,1.200~y,950                             |                   | decimal=point | a,qty~x,1.200~y,950
            a;qty~x;1.200                                   | a text, qty numeric | decimal=comma | a,qty~x,1200
            a,n~x,1~End of report~~Page 1                   |                   | footer=2      | a,n~x,1
            a,b,c~x,1~y,2,z                                 |                   | fill=true     | a,b,c~x,1,~y,2,z
            'a','b'~'x','1'                                 |                   | quote=single  | a,b~x,1
            price~3,50~4,20                                 |                   | delimiter=tab | price~"3,50"~"4,20"
            a,qty~x,"1,200"                                 | a text, qty int   | decimal=point | a,qty~x,1200
            """)
    void namesOptionThatLoadsFile(String content, @Nullable String columns, String option, String rows)
            throws IOException {
        assertRejects(script("in.csv", content, columns, null), option);
        assertLoads(script("in.csv", content, columns, option), rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a;d~x;25.12.2024~y;12.25.2024      | a text, d date    |               | (line 3)
            a;d~x;12/25/2024                   | a text, d date    | dates=dmy     | not a valid date
            a;n~x;3,50~y;3.50                  | a text, n numeric |               | not a valid number
            a;n~x;3,50 €~y;$3,50               | a text, n numeric |               | amounts in € and $
            a;n~x;3,505                        | a text, n numeric(5,2) | decimal=comma | exactly
            T~a,n~~"x~y",1~z,NA                | a text, n int     | skip=1        | line 6
            a,n~z,NA                           | a text, n int     |               | null=TEXT
            a,b~x,y,z~v,w                      |                   |               | extra data
            a,b~v,w~x,y,z~v,w                  |                   |               | Quote the fields that contain the delimiter. (
            a,b~x,y                            | a text            |               | Add the column to the table
            a,d~x,45365                        | a text, d date    |               | day number
            {"a":1}~{"a":2}                    |                   |               | format=json
            <?xml version="1.0"?>~<a>1</a>     |                   |               | XML or HTML
            "a,b"~"1,x"~"2,y"                  |                   |               | several values in one field
            id   name~1    x                   |                   |               | several values in one field
            a,n~x,1                            |                   | skip=5        | line
            a,n~x,1                            |                   | key=a         | does not apply
            a,n~x,1                            |                   | dates=iso     | dmy, mdy, ymd
            a,n~x,1                            |                   | format=parquet | tarn-snapshots
            """)
    void rejectsBadFile(String content, @Nullable String columns, @Nullable String options, String message)
            throws IOException {
        assertRejects(script("in.csv", content, columns, options), message);
    }

    @Test
    void optionsTypeOnlyColumnsThatFitThem() throws IOException {
        assertLoads(
                script(
                                "in.csv",
                                "d;at;n;zip;v;k~4.3.24;04.03.2024 9:05;+1.234,50;01067;1.5;240304~NA;;NA;;1.200;",
                                null,
                                "dates=dmy decimal=comma null=NA")
                        + "SELECT pg_typeof(v) FROM t LIMIT 1",
                "d,at,n,zip,v,k~2024-03-04,2024-03-04 09:05:00,1234.50,01067,1.5,240304~,,,,1.200,~pg_typeof~text");
    }

    @Test
    void loadsTablesPrintedAsText() throws IOException {
        for (String text : List.of("| id | name |~|:---|------|~| 1  | a b  |~", " id | name~----+------~  1 | a b~")) {
            assertLoads(script("in.txt", text, null, null), "id,name~1,a b");
        }
        assertLoads(script("in.csv", "a, b~x, y", null, "trim=false"), "a,b~x, y");
    }

    @Test
    void failedImportReleasesItsSavepoint() throws IOException {
        String failing = script("in.json", "{\"a\":\"\\u0000\"}", null, null).replace("TABLE t;", "");
        ShellRun run = ShellRun.of(
                "BEGIN; CREATE TABLE kept AS SELECT 1 n; SAVEPOINT tarn_import; DELETE FROM kept;\n" + failing
                        + "ROLLBACK TO tarn_import; TABLE kept;",
                "--continue-on-error",
                "--format=csv");
        assertTrue(run.err().contains("22021"), run.err());
        assertEquals("n\n1\n", run.out());
    }

    @Test
    void copyExplainsNullCharacter() throws IOException {
        Path file = Files.writeString(directory.resolve("in.csv"), "a\0b\n");
        assertRejects("CREATE TABLE t (a text); COPY t FROM '" + file + "';", "Text cannot contain U+0000");
    }

    @Test
    void checksBaseTypeOfDomain() throws IOException {
        assertRejects("CREATE DOMAIN day AS date;" + script("in.csv", "d~04.03.2024", "d day", null), "dates=dmy");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.json   | [{"a":1},~{"B c":"x\\ty\\\\","a":2.50}] |               |          | a,b_c~1,~2.50,x→y\\
            a.jsonl  | {"a":"1"}~~{"a":""}~{}~             |                 |          | a~1~""~
            a.ndjson | {"a":{"b":1.10}}~{"a":"x"}~{"a":1}  |                 |          | a~"{""b"": 1.10}"~""\"x""\"~1
            a.json   | {"n":1,"data":{"rows":[{"a":1}]}}   |                 | key=data/rows | a~1
            a.txt    | {"a":[{"b":1}]}                     |                 | format=jsonl | a~"[{""b"": 1}]"
            a.json   | {"a":[1,null],"b":"x","c":1.200}    | a int[], b jsonb, c numeric | | a,b,c~"{1,NULL}",""\"x""\",1.200
            a.json   | // Export~[{"a":1}]                 |                 |          | a~1
            a.json   | []                                  | a int           |          | a
            """)
    void loadsJson(String name, String content, @Nullable String columns, @Nullable String options, String rows)
            throws IOException {
        assertLoads(script(name, content, columns, options), rows.replace('→', '\t'));
    }

    @Test
    void infersJsonTypes() throws IOException {
        String row = "{'i':1,'n':1e3,'b':true,'s':'1','d':'2024-03-04','j':[],'z':null,'m':1}~{'n':NaN,'m':'x'}";
        String script = script("a.jsonl", row.replace('\'', '"'), null, null)
                .replace(
                        "TABLE t;",
                        "SELECT string_agg(data_type, ' ' ORDER BY ordinal_position) t FROM information_schema.columns WHERE table_name = 't'");
        assertLoads(script, "t~bigint numeric boolean text date jsonb text text");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"data":[{"a":1}]}        |          | key=data
            {"d":{"rows":[{"a":1}]}}  |          | key=d/rows
            {"a":[1,2],"b":[3,4]}     |          | only nested values
            {"a":"\\u0000"}           |          | Hint: Correct the line.
            [{"a":1},~2]              |          | not a JSON object (line 2)
            [{"a":1},~{"a":2}         |          | invalid JSON
            {"a":1,"a":2}             |          | Duplicate
            {"a":"\\ud800"}           |          | surrogate
            {"a":1}~~{"a":"\\u0000"}  |          | line 3
            {"a":1}~{"b":2}           | a int    | "b"
            {"a":"04/03/2024"}        | a date   | dates=dmy
            []                        |          | no columns
            """)
    void rejectsBadJson(String content, @Nullable String columns, String message) throws IOException {
        assertRejects(script("a.json", content, columns, null), message);
    }
}
