set client_min_messages = warning;
create table if not exists orders (id text primary key);
create table if not exists stock (amount integer, share integer);
create table if not exists migrations (version integer, release text);
create table if not exists early_starts (story text);
