-- serves: 0.2.0
-- A language other than pt, en and es. The column `language` keeps one of those, which earlier releases can send.
alter table mails add column if not exists language_tag varchar(35);
alter table push_subscriptions add column if not exists language_tag varchar(35);
