# The cluster does not show the secret, so the next apply sends it again.
COVEY_ACCESS_KEY="$(cat /root/prod.access-key)" terraform import covey_fence.prod fence
