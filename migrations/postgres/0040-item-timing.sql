-- serves: 1.4.0
-- Whether an item is urgent or can wait, and which notifications are about an urgent one.
alter table compras add column if not exists urgent_at bigint;
alter table compras add column if not exists snoozed_until bigint;
alter table compras add column if not exists shop_snoozes text;
alter table compras add column if not exists usual_shop text;
alter table push_messages add column if not exists is_urgent smallint not null default 0;
