# Starts Java with a class data sharing (AppCDS) archive. Sourced by the tarn scripts.
#
# Each class path has one archive. The first run of each command records the classes that it loads, and a background
# process then adds them to the archive. The JVM ignores an archive that it cannot use.
# shellcheck shell=sh disable=SC2086 # TARN_JAVA_OPTS and the class path are split on purpose.

# Without these options, JDK 24 and later print warnings about JLine, Zstandard and Netty.
library_options='--enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow'

# Usage: exec_with_class_cache CACHE_DIRECTORY JAVA CLASS_PATH COMMAND_NAME [JVM_OPTION...] MAIN_CLASS [ARGUMENT...]
# The class path must consist of JAR files.
exec_with_class_cache() {
    caches=$1 java=$2 classpath=$3 name=$4 terminal=false
    shift 4
    [ ! -t 1 ] || terminal=true
    set -- $library_options ${TARN_JAVA_OPTS:-} -Dtarn.terminal=$terminal -cp "$classpath" "$@"
    [ "${TARN_CLASS_CACHE:-on}" != off ] || exec "$java" "$@"

    key=$(IFS=:; ls -lLi "$(command -v "$java")" $classpath | cksum)
    cache=$caches/${key%% *}
    [ ! -s "$cache/classes.jsa" ] || set -- -XX:SharedArchiveFile="$cache/classes.jsa" '-Xlog:cds*=off' "$@"

    case "$name $* " in [!a-z]* | *' -'[hV]' '* | *' --help '* | *' --version '*) exec "$java" "$@" ;; esac
    list=$cache/${name%%[!a-z-]*}-$terminal.classes
    if [ ! -e "$list" ] && mkdir -p "$cache" 2>/dev/null && [ -w "$cache" ]; then
        set -- -XX:DumpLoadedClassList="$cache/$$.command" "$@"
        (update_class_cache &) </dev/null >/dev/null 2>&1
    fi
    exec "$java" "$@"
}

# Rebuilds the archive when the command, which takes over this shell's process ID, has ended or has run for a minute.
update_class_cache() {
    set +e
    trap '' HUP
    seconds=0
    while kill -0 $$ && [ $((seconds += 1)) -le 60 ]; do sleep 1; done
    # The last line is incomplete if the command is still running.
    sed '$d' "$cache/$$.command" >"$list"
    # The first run of a command may not need the optimizer, so a script adds the classes of common statements.
    [ -e "$cache/sql.classes" ] || nice "$java" -XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList="$cache/sql.classes" \
        -cp "$classpath" org.tarndb.cli.TarnCommand shell -c "
            CREATE TABLE t (id int PRIMARY KEY, name text, created timestamptz DEFAULT now());
            CREATE INDEX ON t (name);
            INSERT INTO t VALUES (1, 'a'), (2, 'b');
            UPDATE t SET name = upper(name) WHERE id = 1;
            DELETE FROM t WHERE NOT EXISTS (SELECT FROM t u WHERE u.id > t.id);
            SELECT t.name, count(*) FROM t JOIN t u USING (id) WHERE u.name LIKE 'A%' GROUP BY 1 ORDER BY 2 LIMIT 5"
    # Class IDs are local to a list. Only the classes of custom loaders, which have a source, refer to them.
    sed -e '/ source: /d' -e 's/ id: [0-9]*//' "$cache"/*.classes | awk '!seen[$0]++' >"$cache/$$.merged"
    nice "$java" $library_options -Xshare:dump -XX:SharedClassListFile="$cache/$$.merged" \
        -XX:SharedArchiveFile="$cache/$$.jsa" -cp "$classpath" && mv -f "$cache/$$.jsa" "$cache/classes.jsa"
    rm -f "$cache/$$".*
    # Delete the archives of earlier installations.
    find "$caches"/[0-9]* -prune -mtime +30 -exec rm -rf {} +
}
