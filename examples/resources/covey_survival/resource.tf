resource "covey_cluster" "prod" {
  name   = "prod"
  voters = { a = "10.0.0.11", b = "10.0.0.12", c = "10.0.0.13" }
}

resource "covey_service" "web" {
  cluster   = covey_cluster.prod.access_key
  name      = "web"
  image     = "nginx:1.29"
  instances = 2
}

resource "covey_survival" "prod" {
  cluster    = covey_cluster.prod.access_key
  servers    = 1
  nodes      = ["a", "b", "c"]
  depends_on = [covey_service.web]
}
