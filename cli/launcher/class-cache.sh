# Starts the shell with a class data sharing (AppCDS) archive. Sourced by the tarn scripts.
#
# Usage: exec_with_class_cache CACHE_DIRECTORY JAVA CLASS_PATH MAIN_CLASS [ARGUMENT...]
# The class path must consist of JAR files. The first interactive session records the classes that it loads, and
# archives them when it ends. The JVM ignores an archive that it cannot use.
# shellcheck shell=sh disable=SC2086 # TARN_JAVA_OPTS and the class path are split on purpose.
exec_with_class_cache() {
    cache_directory=$1 java=$2 classpath=$3
    shift 3
    key=$(IFS=:; ls -lLi "$(command -v "$java")" $classpath | cksum)
    archive=$cache_directory/${key%% *}.jsa
    if [ -s "$archive" ]; then
        exec "$java" -XX:SharedArchiveFile="$archive" -Xlog:disable ${TARN_JAVA_OPTS:-} -cp "$classpath" "$@"
    fi

    record=true
    case "$*" in *' -'[cfhV]* | *' --'[chv]* | *' --file'*) record=false ;; esac
    # An empty archive stays behind if archiving fails, so that it is not tried after every session.
    if ! { $record && [ -t 0 ] && [ -t 1 ] && [ ! -e "$archive" ] && mkdir -p "$cache_directory" 2>/dev/null &&
        [ -w "$cache_directory" ]; }; then
        exec "$java" ${TARN_JAVA_OPTS:-} -cp "$classpath" "$@"
    fi

    trap : INT # Ctrl-C is meant for the SQL shell.
    trap 'rm -f "$archive.$$" "$archive.$$".*' EXIT
    "$java" -XX:DumpLoadedClassList="$archive.$$.classes" ${TARN_JAVA_OPTS:-} -cp "$classpath" "$@" || exit
    echo 'tarn: caching classes for a faster start' >&2
    rm -f "$cache_directory"/*.jsa
    touch "$archive"
    # The classes for the prompt and the first statement come first. The rest would mostly add to the archiving time.
    head -n 4500 "$archive.$$.classes" >"$archive.$$.first"
    if "$java" -Xshare:dump -XX:SharedClassListFile="$archive.$$.first" -XX:SharedArchiveFile="$archive.$$" \
        -cp "$classpath" >/dev/null 2>&1; then
        mv -f "$archive.$$" "$archive"
    fi
    exit 0
}
