# shellcheck shell=bash
# The handlers of HTTP probes. They take the arguments HOST PORT REQUEST.

probe_http() { follow_redirects http "$@"; }

probe_https() { follow_redirects https "$@"; }

# As in Kubernetes, a redirect to the same host is followed, and one to another host counts as success.
follow_redirects() {
  local scheme=$1 host=$2 port=$3 request=$4 deadline=$((${EPOCHREALTIME/./} + timeout * 1000000)) status location
  for _ in {1..10}; do
    failure="no response within ${timeout}s, or no connection"
    send_request 2>/dev/null | read_response || return 1
    failure="HTTP status $status"
    [[ $status == [23][0-9][0-9] ]] || return 1
    [[ $status == 30[12378] && -n $location ]] || return 0
    redirect_request || return 0
  done
  failure="stopped after 10 redirects"
  return 1
}

# The request can contain a token, so it is not passed as an argument.
send_request() {
  local remaining=$((deadline - ${EPOCHREALTIME/./})) seconds address=$host
  ((remaining > 0)) || return 1
  printf -v seconds '%d.%06d' $((remaining / 1000000)) $((remaining % 1000000))
  if [[ $scheme == http ]]; then
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    printf %s "$request" | timeout "$seconds" bash -c 'exec 3<>"/dev/tcp/$1/$2" && cat >&3 && exec cat <&3' bash "$host" "$port"
  else
    [[ $host != *:* ]] || address="[$host]"
    # As in Kubernetes, the certificate is not verified.
    printf %s "$request" | timeout "$seconds" openssl s_client -quiet -connect "$address:$port"
  fi
}

# Sets status and location. Reads the start of the body too, so that the server does not see a reset connection.
read_response() {
  local protocol header value
  location=""
  while read -r protocol status _; do
    # Skip informational responses and their headers.
    [[ $protocol == HTTP/* && $status != 1* ]] || continue
    status=${status:0:3}
    while IFS=$': \t\r' read -r header value && [[ -n $header ]]; do
      [[ ${header,,} != location ]] || location=${value%$'\r'}
    done
    head -c 10240 >/dev/null
    return 0
  done
  return 1
}

# Points scheme, port and request at the location. Fails if that is on another host.
redirect_request() {
  local target=${request#GET } headers=${request#*$'\r\n'} path
  local absolute='^(([a-zA-Z]+):)?//((\[([^]]*)\]|[^/?:]*)(:([0-9]*))?)([/?].*)?$'
  local host_header=$'(^|\n)[Hh][Oo][Ss][Tt]:[^\r]*'
  target=${target%% *}
  path=${target%%\?*}
  location=${location%%#*}
  location=${location//[[:space:]]/%20}
  if [[ $location =~ $absolute ]]; then
    local authority=${BASH_REMATCH[3]}
    scheme=${BASH_REMATCH[2]:-$scheme}
    scheme=${scheme,,}
    [[ ${BASH_REMATCH[5]:-${BASH_REMATCH[4]}} == "$host" && $scheme == http?(s) ]] || return 1
    if [[ $scheme == https ]]; then port=${BASH_REMATCH[7]:-443}; else port=${BASH_REMATCH[7]:-80}; fi
    target=/${BASH_REMATCH[8]#/}
    [[ ! $headers =~ $host_header ]] || headers=${headers/"${BASH_REMATCH[0]}"/"${BASH_REMATCH[1]}Host: $authority"}
  elif [[ $location == /* ]]; then
    target=$location
  elif [[ $location == \?* ]]; then
    target=$path$location
  elif [[ -n $location ]]; then
    target=${path%/*}/$location
  fi
  request="GET $(without_dots "${target%%\?*}")${target#"${target%%\?*}"} HTTP/1.1"$'\r\n'$headers
}

# Prints a path without the segments "." and "..".
without_dots() {
  local segment segments path=""
  IFS=/ read -r -a segments <<<"${1#/}/"
  for segment in "${segments[@]}"; do
    case $segment in
      ..) path=${path%/*} ;;
      .) ;;
      *) path+=/$segment ;;
    esac
  done
  [[ $1 != */. && $1 != */.. ]] || path+=/
  echo "$path"
}
