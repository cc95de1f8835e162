// A lesson's page: colors its code, and steps through its stories.
import { colorAll } from "../highlight.js";
import "../story.js";

colorAll();
