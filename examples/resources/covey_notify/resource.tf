resource "covey_cluster" "prod" {
  name   = "prod"
  voters = { a = "10.0.0.11" }
}

# The URLs are secrets: take your own from sensitive variables.
resource "covey_notify" "prod" {
  cluster   = covey_cluster.prod.access_key
  receivers = [{ url = "https://push.example.com/prod-alerts", format = "ntfy" }]
  heartbeat = { url = "https://monitor.example.com/ping/prod" }
}
