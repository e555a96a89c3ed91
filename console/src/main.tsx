import "./styles/index.css";
import { render } from "preact";
import { App } from "./app/app";
import { startClock } from "./live/clock";
import { resumeSession } from "./live/session";
import { startRouter } from "./route/router";
import { startTheme } from "./ui/theme";

startTheme();
startClock();
startRouter();
void resumeSession();
render(<App />, document.body);
