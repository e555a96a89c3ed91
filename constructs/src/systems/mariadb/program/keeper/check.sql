SELECT CASE
  WHEN NOT EXISTS (SELECT 1 FROM information_schema.schemata WHERE schema_name = BINARY @name)
    THEN 'lost:was dropped'
  WHEN NOT EXISTS (SELECT 1 FROM mysql.db WHERE user = BINARY @name AND db = BINARY REPLACE(@name, '_', '\\_'))
    THEN 'lost:has lost its owner'
  ELSE COALESCE(CONCAT('myisam:', (
    SELECT GROUP_CONCAT(table_name ORDER BY table_name SEPARATOR ', ' LIMIT 5)
    FROM information_schema.tables WHERE table_schema = @name AND engine = 'MyISAM'
  )), '')
END;
