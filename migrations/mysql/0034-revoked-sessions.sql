-- serves: 0.2.0
-- The sessions that were ended from elsewhere, so that their devices can be told from those whose session expired.
create table if not exists revoked_sessions (
  id_hash varchar(43) character set ascii collate ascii_bin not null,
  expires_at bigint not null,
  primary key (id_hash),
  key revoked_sessions_expires (expires_at)
) engine = InnoDB default charset = utf8mb4;
