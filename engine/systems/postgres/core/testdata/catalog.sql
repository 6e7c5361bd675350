-- The names that PostgreSQL 18.6 knows: psql -At -f catalog.sql > catalog.txt
SELECT 'function ' || proname FROM pg_proc
UNION SELECT 'function ' || typname FROM pg_type WHERE typtype <> 'c' AND typname !~ '^_'
UNION SELECT 'keyword ' || word FROM pg_get_keywords()
UNION SELECT 'setting ' || lower(name) FROM pg_settings
UNION SELECT 'setting ' || unnest('{role,seed,session_authorization,is_superuser,all}'::text[])
UNION SELECT 'column ' || table_name || '.' || column_name FROM information_schema.columns
  WHERE table_name IN ('pg_locks', 'pg_stat_activity')
ORDER BY 1
