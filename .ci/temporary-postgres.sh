# Sourced by scripts that need a temporary PostgreSQL. It listens on a socket in $dir, which stop_postgres deletes.
programs=$(.ci/install-postgres)
dir=$(mktemp -d)
as_owner=()
if [ "$(id -u)" = 0 ]; then # PostgreSQL refuses to run as root
	chown nobody "$dir"
	as_owner=(setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups)
fi
postgres() { (cd "$dir" && ${as_owner[@]+"${as_owner[@]}"} "$programs/$1" -D "$dir/postgres" "${@:2}" >/dev/null); }
url="postgres://tutti@/postgres?host=$dir"

start_postgres() {
	postgres initdb --username tutti --auth trust --encoding UTF8 --no-locale --no-sync
	postgres pg_ctl start --log "$dir/postgres.log" --options "-c listen_addresses= -k $dir"
}

stop_postgres() {
	postgres pg_ctl stop || true
	rm -rf "$dir"
}
