// Controls that are in a menu: these functions open it first, as a user would.

const CLOCK = "Speed and position";
/** The menu of each such control. Those of the header are in a menu only on narrow pages. */
const MENUS = new Map(Object.entries({
  [CLOCK]: ["Go to the start", "Previous milestone", "Next milestone", "Go to the latest moment"],
  Create: ["Write this down", "Write a script", "Your own code", "Your own diagram",
    "Your own course"],
  Menu: ["Help", "Present", "Courses", "Tour", "Stories", "Playground", "All systems", "Map",
    "Practise", "Create", "Ask"],
}).flatMap(([menu, names]) => names.map((name) => [name, menu])));

/** Whether the control with this name may be in a menu. */
export const isInMenu = (name) => MENUS.has(name);

/** Presses a button or a link of a page or a frame. */
export async function press(scope, name) {
  const menu = MENUS.get(name);
  // A row of *Create* has a description after its name.
  const named = menu === "Create" ? { name: new RegExp(`^${name}`) } : { name, exact: true };
  const control = scope.getByRole("button", named).or(scope.getByRole("link", named)).first();
  if (!menu) return control.click();
  await scope.locator(".menu-button, .clock").first().waitFor({ state: "attached" });
  if (await control.isVisible()) return control.click();
  if (menu === CLOCK) return inClockMenu(scope, () => control.click());
  await press(scope, menu);
  return scope.getByRole("dialog").getByRole("button", named).click();
}

/** Returns to the latest of *Recent runs* that has this name. */
export async function openRecent(page, name = /./) {
  await press(page, "Menu");
  const list = page.locator(".recent-runs");
  await list.getByText("Recent runs").click();
  await list.getByRole("button", { name }).first().click();
}

/** A list such as *Speed*, also while the clock's menu is closed. */
export const clockList = (scope, name) =>
  scope.locator(".clock-area").getByRole("combobox", { name, includeHidden: true });

/** Chooses an option of one of these lists. */
export const choose = (scope, name, option) =>
  inClockMenu(scope, () => clockList(scope, name).selectOption(option));

async function inClockMenu(scope, act) {
  const button = scope.locator(".clock-area > summary");
  await button.click();
  await act();
  await button.click();
}
