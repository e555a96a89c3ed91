-- Asks for each host in turn. Arguments: the hosts.
local requests, at = {}, 0

function init(hosts)
  for index, host in ipairs(hosts) do
    requests[index] = wrk.format("GET", "/", { Host = host })
  end
end

function request()
  at = at % #requests + 1
  return requests[at]
end
