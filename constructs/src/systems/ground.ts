export { type Ground, nameForClients } from "../members/ground";
