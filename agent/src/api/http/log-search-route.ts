/** Any agent answers, also without a master, and also for what has been removed. */
import { logSearchSchema } from "../../contract/requests";
import { api } from "../../contract/routes";
import { jobsRole } from "../../model/job";
import { servicesRole } from "../../model/sharing/role";
import type { LogSearch } from "../../ports/log-search";
import { parseQuery } from "./input";
import type { TaskRoute } from "./task-routes";

export const logSearchRoute: TaskRoute = {
  ...api.searchLogs,
  answer: ({ guard, logSearch }, request) => {
    const query = parseQuery(logSearchSchema, request);
    const access = guard.accessOf(request.raw);
    const roles = [servicesRole, jobsRole].filter((role) => access.maySome("read", role));
    if (roles.length === 0) access.demand("read", servicesRole, "search logs");
    const [ignoreCase, scopes] = [query.ignoreCase === "true", access.limits?.scopes];
    return logSearch.page({ ...query, ignoreCase, roles, scopes });
  },
};

export const noLogSearch: LogSearch = {
  page: () => Promise.resolve({ lines: [], gaps: [], tasks: [] }),
};
