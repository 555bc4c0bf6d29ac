# shellcheck shell=bash
# Saves the files of a directory, or gives them back: saved-files.sh save|restore DIRECTORY STORE
# Nothing else may use the directory meanwhile. A file whose inode and change time are as they were is not copied again.
set -euo pipefail
export LC_ALL=C
action=$1 store=$3
cd "$2"

list() {
    find . -mindepth 1 \( -type d -printf 'directory %p\0' -o -printf '%i,%C@ %p\0' \) | sort -z
}

if [ "$action" = save ]; then
    mkdir -p "$store"
    cp -a . "$store/files"
else
    list | comm -z -23 - "$store/list" | cut -z -d ' ' -f 2- | xargs -0 -r rm -rf --
    cp -au "$store/files/." .
fi
list >"$store/list"
