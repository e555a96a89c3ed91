resource "covey_cluster" "prod" {
  name   = "prod"
  voters = { a = "10.0.0.11", b = "10.0.0.12", c = "10.0.0.13" }
}

# Take the token from a sensitive variable, and the ids from the servers' resources.
resource "covey_fence" "prod" {
  cluster = covey_cluster.prod.access_key
  cloud   = "hetzner"
  secret  = "the-token"
  servers = [{ node = "a", id = "4711" }, { node = "b", id = "4712" }, { node = "c", id = "4713" }]
}
