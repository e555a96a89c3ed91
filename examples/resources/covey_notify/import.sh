# The cluster shows no URL, so the next apply sends them again. That repeats no alert.
COVEY_ACCESS_KEY="$(cat /root/prod.access-key)" terraform import covey_notify.prod notify
