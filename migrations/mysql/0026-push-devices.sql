-- serves: 0.2.0
-- A device belongs to the last account that subscribed it, and subscriptions that are gone are recorded.
create index if not exists push_subscriptions_auth on push_subscriptions (auth);

delete from push_subscriptions where exists (
  select 1 from push_subscriptions newer
  where newer.auth = push_subscriptions.auth and newer.p256dh = push_subscriptions.p256dh
    and newer.endpoint = push_subscriptions.endpoint and newer.created_at > push_subscriptions.created_at
);

create table if not exists gone_push_subscriptions (
  digest varchar(43) character set ascii collate ascii_bin not null,
  gone_at bigint not null,
  primary key (digest)
) engine = InnoDB default charset = utf8mb4 collate = utf8mb4_unicode_ci;
create index if not exists gone_push_subscriptions_at on gone_push_subscriptions (gone_at);
