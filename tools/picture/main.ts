/** `npm run picture`: records the manual's pictures from real runs. */

await import("./report.ts");
await import("./terminal.ts");
