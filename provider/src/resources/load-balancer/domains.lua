-- HAProxy's own rules need a header's name when it starts, and would encode the line ends of a page.

core.register_action("response-headers", { "http-after-res" }, function(txn)
  for name, value in txn:get_var("txn.headers"):gmatch("([^:]+):([^\n]*)\n") do
    txn.http:res_del_header(name:lower())
    if value ~= "" then
      txn.http:res_add_header(name:lower(), value)
    end
  end
end)

local usual_page = "<!doctype html><title>Unavailable</title><p>This site is unavailable. Try again shortly."

-- An action that answered would run the action above inside itself, which crashes HAProxy 3.0.
core.register_service("unavailable", "http", function(applet)
  local page = (applet:get_var("txn.page0") or usual_page) .. (applet:get_var("txn.page1") or "")
  applet:set_status(503)
  applet:add_header("content-type", "text/html; charset=utf-8")
  applet:add_header("content-length", tostring(#page))
  applet:add_header("cache-control", "no-store")
  applet:add_header("retry-after", "30")
  applet:start_response()
  applet:send(page)
end)
