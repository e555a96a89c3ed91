<?php
// Logs in as PHP's apps do. Arguments: HOST USER PASSWORD.
[, $host, $user, $password] = $argv;
echo (new mysqli($host, $user, $password))->query('SELECT CURRENT_USER()')->fetch_column();
