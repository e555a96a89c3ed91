COVEY_ACCESS_KEY="$(cat /root/prod.access-key)" terraform import covey_survival.prod survival
