#!/bin/bash
# watchdog.sh CONFIGMAP_PATH SILENCE_SECONDS
# Runs in the cluster. When the harness's heartbeat in the ConfigMap stops changing, it sends every undo record of that ConfigMap.
# It compares no clocks: it only measures on its own for how long the heartbeat has been the same.
record=$1
silence=$2
account=/var/run/secrets/kubernetes.io/serviceaccount
host=$KUBERNETES_SERVICE_HOST
[[ $host != *:* ]] || host="[$host]"
trap 'exit 1' TERM

# call PATH [CURL_OPTION...]: sets body and status. The token is read each time, because the kubelet replaces it.
call() {
    local reply
    reply=$(curl --silent --noproxy '*' --max-time 4 --cacert "$account/ca.crt" --write-out '\n%{http_code}' "${@:2}" \
        --header @<(echo "Authorization: Bearer $(< "$account/token")") \
        "https://$host:$KUBERNETES_SERVICE_PORT$1?pretty=true") || reply=000 # A reply that is cut short has a status too.
    body=${reply%$'\n'*}
    status=${reply##*$'\n'}
}

# send PATH JSON_PATCH
send() { call "$1" --request PATCH --header 'Content-Type: application/json-patch+json' --data "$2"; }

# values KEY_PATTERN: the values of the ConfigMap in body.
values() { sed -n "s/^    \"$1\": \"\\(.*\\)\",\\{0,1\\}\$/\\1/p" <<< "$body"; }

# move FROM TO [TEST]: changes the state, and fails if the ConfigMap no longer has the expected values.
move() {
    send "$record" "[${3:+$3,}{\"op\":\"test\",\"path\":\"/data/state\",\"value\":\"$1\"},
        {\"op\":\"replace\",\"path\":\"/data/state\",\"value\":\"$2\"}]"
    [[ $status == 200 ]]
}

# Fails if a record has to be sent again. 404 and 422 mean that the change no longer exists.
undo_all() {
    local path patch description failed=0
    while read -r path patch description; do
        send "$path" "$(base64 -d <<< "$patch")"
        echo "$description: HTTP status $status"
        [[ $status == @(200|404|422) ]] || failed=1
    done < <(values 'undo-[0-9]*' | tac)
    return $failed
}

beat=
heard=0
while :; do
    call "$record"
    IFS=. read -r now _ < /proc/uptime
    if [[ $status == 404 ]]; then
        exit 0
    elif [[ $status == 200 ]]; then
        latest=$(values heartbeat)
        [[ $latest == "$beat" ]] || { beat=$latest; heard=$now; }
        case $(values state) in
            starting) move starting watching ;;
            watching)
                if ((now - heard >= silence)); then
                    move watching undoing "{\"op\":\"test\",\"path\":\"/data/heartbeat\",\"value\":\"$beat\"}" && continue
                fi
                ;;
            undoing) undo_all && move undoing undone && exit 0 ;;
            *) exit 0 ;;
        esac
    fi
    sleep 2 &
    wait $!
done
