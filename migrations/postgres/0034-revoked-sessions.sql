-- serves: 0.2.0
-- The sessions that were ended from elsewhere, so that their devices can be told from those whose session expired.
create table if not exists revoked_sessions (
  id_hash varchar(43) not null primary key,
  expires_at bigint not null
);
create index if not exists revoked_sessions_expires on revoked_sessions (expires_at);
