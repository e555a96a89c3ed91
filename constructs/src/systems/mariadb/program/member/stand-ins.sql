-- Prints statements that make a locked stand-in for each user. A view loads only if the definers of its functions exist.
SELECT CONCAT(
  'INSERT IGNORE INTO mysql.global_priv VALUES (', QUOTE(host), ', ', QUOTE(user), ', ',
  QUOTE('{"access": 18446744073709551615, "account_locked": true, "stand_in": true}'), '); FLUSH PRIVILEGES;'
) FROM mysql.global_priv;
