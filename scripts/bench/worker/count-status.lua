-- Lets wrk count the answers that have the status in its argument.
local threads = {}

function setup(thread)
  table.insert(threads, thread)
end

function init(args)
  wanted, counted = tonumber(args[1]), 0
end

function response(status)
  if status == wanted then counted = counted + 1 end
end

function done()
  local sum = 0
  for _, thread in ipairs(threads) do sum = sum + thread:get("counted") end
  print("Counted: " .. sum)
end
