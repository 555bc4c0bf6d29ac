#!/bin/bash
# Creates the missing pods of the custom resource, and labels the leader's.
set -u
account=/var/run/secrets/kubernetes.io/serviceaccount
pods=api/v1/namespaces/$(< $account/namespace)/pods
api() {
    curl --silent --cacert $account/ca.crt --header "Authorization: Bearer $(< $account/token)" "https://$KUBERNETES_SERVICE_HOST/$1" "${@:2}"
}
trap exit TERM
while sleep 1; do
    store=$(api "apis/faultline.test/v1/namespaces/$(< $account/namespace)/stores/main")
    for name in $(jq -r '.spec.members[]?' <<< "$store"); do
        jq --arg name "$name" '.spec.pod | .metadata.name = $name | .spec.hostname = $name' <<< "$store" |
            api "$pods" --header 'Content-Type: application/json' --data @- > /dev/null
        role=follower
        curl --silent --max-time 1 "http://$name.etcd:17422/metrics" | grep -q '^etcd_server_is_leader 1' && role=leader
        api "$pods/$name" --request PATCH --header 'Content-Type: application/merge-patch+json' \
            --data "{\"metadata\": {\"labels\": {\"role\": \"$role\"}}}" > /dev/null
    done
done
