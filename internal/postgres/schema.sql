-- One row. generation counts purges and restores; level is the lowest feature level that a node must support.
CREATE TABLE IF NOT EXISTS tutti.cluster (
    singleton  boolean PRIMARY KEY DEFAULT TRUE CHECK (singleton),
    id         text NOT NULL,
    secret     bytea NOT NULL,
    level      integer NOT NULL,
    generation bigint NOT NULL,
    control    jsonb NOT NULL DEFAULT '{}'
);

CREATE TABLE IF NOT EXISTS tutti.node (
    id          bigint PRIMARY KEY,
    number      integer NOT NULL UNIQUE,
    host        text NOT NULL,
    address     text NOT NULL,
    api         text NOT NULL,
    version     text NOT NULL,
    level       integer NOT NULL,
    incarnation bigint NOT NULL,
    draining    boolean NOT NULL DEFAULT FALSE,
    expires_at  timestamptz NOT NULL
) WITH (fillfactor = 20);

-- A lease is free if its node does not exist.
CREATE TABLE IF NOT EXISTS tutti.lease (
    partition   integer PRIMARY KEY,
    node        bigint NOT NULL DEFAULT 0,
    epoch       bigint NOT NULL DEFAULT 0,
    pinned_node bigint NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

CREATE TABLE IF NOT EXISTS tutti.log (
    partition integer NOT NULL,
    first     bigint NOT NULL,
    last      bigint NOT NULL,
    writer    bigint NOT NULL,
    data      bytea NOT NULL,
    PRIMARY KEY (partition, first)
) WITH (toast_tuple_target = 8160, autovacuum_vacuum_scale_factor = 0.1, vacuum_truncate = FALSE);

CREATE TABLE IF NOT EXISTS tutti.snapshot (
    partition integer NOT NULL,
    position  bigint NOT NULL,
    manifest  jsonb NOT NULL,
    PRIMARY KEY (partition, position)
);

-- The files of snapshots and the content of documents, in chunks that are numbered from 0.
CREATE TABLE IF NOT EXISTS tutti.blob (
    id   bigint NOT NULL,
    n    integer NOT NULL,
    data bytea NOT NULL,
    PRIMARY KEY (id, n)
);

-- The data is already compressed. The condition keeps an upgrade from locking the tables.
DO $$ DECLARE target regclass; BEGIN
    FOR target IN SELECT attrelid FROM pg_attribute
        WHERE attrelid IN ('tutti.log'::regclass, 'tutti.blob'::regclass) AND attname = 'data' AND attstorage <> 'e'
    LOOP EXECUTE format('ALTER TABLE %s ALTER data SET STORAGE EXTERNAL', target); END LOOP;
END $$;

-- Blobs that no snapshot or document names: running or abandoned uploads, and deleted content that may still be read.
CREATE TABLE IF NOT EXISTS tutti.unused_blob (
    id           bigint PRIMARY KEY,
    delete_after timestamptz NOT NULL
);

-- name is the SHA-256 of the document id. metadata is JSON, and expires_at is cluster time in Unix milliseconds.
CREATE TABLE IF NOT EXISTS tutti.document (
    name       text COLLATE "C" PRIMARY KEY,
    metadata   bytea NOT NULL,
    blob       bigint NOT NULL,
    expires_at bigint
);

-- Positions that an exporter had not confirmed when the log was purged or restored. A row stays until it is reported.
CREATE TABLE IF NOT EXISTS tutti.export_gap (
    consumer  text COLLATE "C" NOT NULL,
    partition integer NOT NULL,
    first     bigint NOT NULL,
    last      bigint NOT NULL,
    PRIMARY KEY (consumer, partition)
);

-- Identifies one run of one server. A restart, promotion or point-in-time recovery changes it.
CREATE OR REPLACE FUNCTION tutti.incarnation() RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint
$$;

-- Starts every transaction of a session. Its lock on tutti.cluster makes a purge wait for the transaction.
CREATE OR REPLACE FUNCTION tutti.check_session(joined_incarnation bigint, joined_generation bigint)
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    IF tutti.incarnation() <> joined_incarnation THEN
        RAISE 'the database server was restarted or replaced' USING ERRCODE = 'TU001';
    END IF;
    IF NOT EXISTS (SELECT FROM tutti.cluster WHERE singleton AND generation = joined_generation) THEN
        RAISE 'the data was purged or restored' USING ERRCODE = 'TU001';
    END IF;
    IF current_setting('synchronous_commit') NOT IN ('on', 'remote_apply') THEN
        SET LOCAL synchronous_commit = on;
    END IF;
    -- A commit that has not reached the synchronous standby is reported as a warning.
    IF current_setting('client_min_messages') = 'error' THEN
        SET LOCAL client_min_messages = warning;
    END IF;
END
$$;

-- Appends rows and returns their partitions. The primary key is the fence: of two writers that build on the same row,
-- only one succeeds. The lock keeps that row from being trimmed together with the competing row. Repeating an append
-- updates the row, so that the commit waits for the synchronous standby again.
CREATE OR REPLACE FUNCTION tutti.append(integer[], bigint[], bigint[], bigint[], bigint[], bigint[], bytea[])
RETURNS SETOF integer LANGUAGE plpgsql
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off
SET plan_cache_mode = force_generic_plan SET jit = off AS $$
BEGIN
    RETURN QUERY
    INSERT INTO tutti.log
    SELECT n.partition, n.first, n.last, n.writer, n.data
    FROM unnest($1, $2, $3, $4, $5, $6, $7) n(partition, first, last, writer, previous_first, previous_writer, data)
    WHERE EXISTS (
        SELECT FROM tutti.log l
        WHERE (l.partition, l.first, l.last, l.writer) = (n.partition, n.previous_first, n.first - 1, n.previous_writer)
        FOR KEY SHARE)
    ON CONFLICT (partition, first) DO UPDATE SET writer = excluded.writer WHERE log.writer = excluded.writer
    RETURNING log.partition;
END
$$;

CREATE OR REPLACE FUNCTION tutti.heads()
RETURNS TABLE (partition integer, first bigint, last bigint, writer bigint) LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET enable_sort = off SET jit = off AS $$
BEGIN
    RETURN QUERY
    SELECT s.partition, h.* FROM tutti.lease s, LATERAL (
        SELECT l.first, l.last, l.writer FROM tutti.log l WHERE l.partition = s.partition ORDER BY l.first DESC LIMIT 1
    ) h;
END
$$;

-- Extends a node's registration and returns the membership.
CREATE OR REPLACE FUNCTION tutti.renew(self bigint, duration interval, is_draining boolean, remove_expired boolean)
RETURNS json LANGUAGE plpgsql SET jit = off AS $$
DECLARE
    -- A call that a stall of the database has delayed must not count the stall against the other nodes.
    due_at timestamptz := (SELECT expires_at - duration / 2 FROM tutti.node WHERE id = self);
BEGIN
    UPDATE tutti.node SET expires_at = clock_timestamp() + duration, draining = is_draining WHERE id = self;
    IF NOT FOUND THEN
        RAISE 'this node was removed, because it did not renew its lease in time or another node took its address'
            USING ERRCODE = 'TU001';
    END IF;
    IF remove_expired THEN
        DELETE FROM tutti.node WHERE id IN (
            SELECT id FROM tutti.node WHERE expires_at < least(clock_timestamp(), due_at) FOR UPDATE SKIP LOCKED);
        IF FOUND THEN
            UPDATE tutti.lease SET pinned_node = 0 WHERE pinned_node <> 0;
        END IF;
    END IF;
    RETURN json_build_object(
        'time', to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
        'control', (SELECT control FROM tutti.cluster),
        'nodes', (SELECT json_agg(n ORDER BY number) FROM (
            SELECT id, number, host, address, api, version, draining AS "isDraining" FROM tutti.node) n),
        'leases', (SELECT json_agg(l ORDER BY partition) FROM (
            SELECT partition, coalesce(n.id, 0) AS node, epoch, pinned_node AS "pinnedNode",
                last AS head, writer AS "headWriter"
            FROM tutti.lease LEFT JOIN tutti.heads() USING (partition) LEFT JOIN tutti.node n ON n.id = lease.node) l));
END
$$;

-- Takes blobs off the list of unused ones. It fails if the garbage collector was faster.
CREATE OR REPLACE FUNCTION tutti.use_blobs(ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    deleted bigint;
BEGIN
    DELETE FROM tutti.unused_blob WHERE id = ANY (ids);
    GET DIAGNOSTICS deleted = ROW_COUNT;
    IF deleted <> cardinality(ids) THEN
        RAISE 'an uploaded file has already been deleted';
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION tutti.snapshot_blobs(integer) RETURNS SETOF bigint LANGUAGE sql AS $$
    SELECT (file ->> 'blob')::bigint FROM tutti.snapshot, jsonb_array_elements(manifest) file WHERE partition = $1
$$;

-- Adds a snapshot and keeps the newest two. Blobs that are no longer named stay for a minute, for running downloads.
CREATE OR REPLACE FUNCTION tutti.publish_snapshot(integer, bigint, jsonb) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    before bigint[];
BEGIN
    PERFORM FROM tutti.lease WHERE partition = $1 FOR UPDATE;
    before := ARRAY(SELECT tutti.snapshot_blobs($1));
    INSERT INTO tutti.snapshot VALUES ($1, $2, $3)
    ON CONFLICT (partition, position) DO UPDATE SET manifest = excluded.manifest;
    DELETE FROM tutti.snapshot WHERE partition = $1 AND position NOT IN (
        SELECT position FROM tutti.snapshot WHERE partition = $1 ORDER BY position DESC LIMIT 2);
    PERFORM tutti.use_blobs(ARRAY(SELECT tutti.snapshot_blobs($1) EXCEPT SELECT unnest(before)));
    INSERT INTO tutti.unused_blob
    SELECT id, now() + '1 minute' FROM (SELECT unnest(before) EXCEPT SELECT tutti.snapshot_blobs($1)) unused(id);
END
$$;

-- Stores a document unless its name is taken, and reports whether it is stored.
CREATE OR REPLACE FUNCTION tutti.put_document(text, bytea, bigint, bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO tutti.document VALUES ($1, $2, $3, nullif($4, 0)) ON CONFLICT DO NOTHING;
    IF FOUND THEN
        PERFORM tutti.use_blobs(ARRAY[$3]);
    END IF;
    RETURN FOUND;
END
$$;
