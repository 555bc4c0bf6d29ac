#!/bin/bash
# The command of each container that Faultline starts from its tools image. It serves SSH to the holder of one key.
#   relay PORT KEY                      in a pod of its own, without privileges
#   network PORT KEY SILENCE PORTS      in a pod of the system, whose TCP ports are PORTS; it also runs Toxiproxy
#   process PORT KEY SILENCE CONTAINER  among the processes of the container with that id
# The last two remove their faults and exit on SIGTERM, or after SILENCE seconds without a heartbeat.
role=$1 port=$2 key=$3 silence=$4
home=/tmp/faultline

serve() {
    mkdir -m 700 $home
    echo "$key" > $home/authorized_keys
    ssh-keygen -q -t ed25519 -N '' -C faultline -f $home/host_key || exit
    grep -v '^\(Port\|HostKey\) ' /etc/ssh/sshd_config > $home/sshd_config
    /usr/sbin/sshd -e -p "$port" -o HostKey=$home/host_key -o AuthorizedKeysFile=$home/authorized_keys -o StrictModes=no \
        -o AllowTcpForwarding=local -o PidFile=none -o LogLevel=ERROR -f $home/sshd_config || exit
    echo "host key: $(cat $home/host_key.pub)"
}

await_silence() {
    echo $$ > $home/guard
    touch $home/heartbeat
    while ((EPOCHSECONDS - $(stat -c %Y $home/heartbeat) < silence)); do
        sleep 1 &
        wait $!
    done
    echo "no heartbeat for $silence s"
}

# Rules belong to the pod, and would outlive this container.
remove_rules() {
    for table in mangle nat; do
        rules=$(iptables -w -t $table -S)
        printf '*%s\n%s\n%s\n%s\nCOMMIT\n' $table \
            "$(sed -n '/-j FAULTLINE_/s/^-A/-D/p' <<< "$rules")" \
            "$(sed -n 's/^-N FAULTLINE_/-F FAULTLINE_/p' <<< "$rules")" \
            "$(sed -n 's/^-N FAULTLINE_/-X FAULTLINE_/p' <<< "$rules")" | iptables-restore --noflush -w 5
    done
    ip route flush proto 147
    echo "removed the firewall rules"
}

# The kubelet stops all containers of a pod at once. A system that shuts down gracefully still needs the proxy.
outlast_system() {
    filter=$(printf 'sport = :%s or ' "$@")
    while [ -n "$(ss -Htn state listening state established "( ${filter% or } )")" ]; do sleep 0.1; done
    sleep 0.2
}

resume_processes() {
    for pid in $(faultline-guest processes | cut -d ' ' -f 1); do
        kill -CONT "$pid"
        faultline-clock reset "$pid"
    done
    echo "resumed the processes and reset their clocks"
}

case $role in
relay)
    trap exit TERM
    serve
    sleep infinity &
    wait
    ;;
network)
    read -ra ports <<< "$5"
    echo none > /run/faultline/guest
    trap remove_rules EXIT
    trap 'outlast_system "${ports[@]}"; exit' TERM
    trap exit USR1
    remove_rules > /dev/null
    setpriv --reuid 47474 --regid 47474 --clear-groups toxiproxy -host 127.0.0.1 > /dev/null 2>&1 &
    serve
    await_silence
    ;;
process)
    echo "$5" > /run/faultline/guest
    trap resume_processes EXIT
    trap exit TERM USR1
    serve
    await_silence
    ;;
esac
