// Adds search, a dark mode switch and copy buttons to the HTML report. The report is complete
// without this script, so each control stays hidden until it is set up here.
(() => {
  "use strict";

  const byId = (id) => document.getElementById(id);
  const findAll = (selector, parent = document) => [...parent.querySelectorAll(selector)];
  const collapsibles = findAll("details");

  setUpToolbar();
  setUpThemeSwitch();
  findAll("button.copy").forEach(setUpCopyButton);
  expandWhilePrinting();

  function setUpToolbar() {
    // Only a report with rows has a toolbar.
    const toolbar = byId("tools");
    if (!toolbar) return;

    toolbar.hidden = false;
    byId("open").addEventListener("click", () => setOpen(collapsibles, true));
    byId("close").addEventListener("click", () => setOpen(collapsibles, false));
    setUpSearch();
  }

  function setUpSearch() {
    const queryInput = byId("query");
    const stateSelect = byId("state");
    const deployAllFooter = document.querySelector("footer");
    const rows = findAll("article").map(indexRow);
    let openBeforeSearch = null;

    // A search expands everything. Clearing it restores what the user had open.
    function updateCollapsibles(isSearching) {
      if (isSearching) {
        openBeforeSearch ??= collapsibles.filter((details) => details.open);
        setOpen(collapsibles, true);
      } else if (openBeforeSearch) {
        setOpen(collapsibles, false);
        setOpen(openBeforeSearch, true);
        openBeforeSearch = null;
      }
    }

    function applyFilters() {
      const terms = queryInput.value.toLowerCase().split(/\s+/).filter(Boolean);
      const isFiltered = terms.length > 0 || stateSelect.value !== "";

      for (const row of rows) filterRow(row, terms, stateSelect.value);
      updateCollapsibles(terms.length > 0);
      byId("count").textContent = isFiltered ? describeMatches(rows) : "";

      // The command in the footer would also deploy the stacks that are now hidden.
      if (deployAllFooter) deployAllFooter.hidden = isFiltered;
    }

    queryInput.addEventListener("input", applyFilters);
    stateSelect.addEventListener("change", applyFilters);
  }

  // Collects the text of a stack once, so that a search does not have to read the page again.
  function indexRow(article) {
    const lowerCaseText = (element) => element.textContent.toLowerCase();
    const heading = lowerCaseText(article.querySelector("h2"));
    return {
      element: article,
      state: article.dataset.state,
      text: heading + findAll(".searchable", article).map(lowerCaseText).join("\n"),
      lists: findAll(".list", article),
      items: findAll(".item", article).map((item) => ({ element: item, text: lowerCaseText(item) })),
    };
  }

  // An item matches if each term occurs in its own text or in the text of its stack.
  function filterRow(row, terms, state) {
    const matches = (text) => terms.every((term) => text.includes(term));
    const rowMatches = matches(row.text);

    for (const item of row.items) {
      item.element.hidden = !(rowMatches || matches(`${row.text}\n${item.text}`));
    }
    for (const list of row.lists) {
      list.hidden = list.querySelector(".item:not([hidden])") === null;
    }

    const hasMatch = rowMatches || row.items.some(isShown);
    const hasState = state === "" || row.state === state;
    row.element.hidden = !(hasMatch && hasState);
  }

  function describeMatches(rows) {
    const shownRows = rows.filter(isShown);
    const itemCount = shownRows.flatMap((row) => row.items).filter(isShown).length;
    const stacks = rows.length === 1 ? "stack" : "stacks";
    const entries = itemCount === 1 ? "entry" : "entries";
    return `${shownRows.length} of ${rows.length} ${stacks} shown, with ${itemCount} ${entries}.`;
  }

  // The page follows the system's colour scheme until the user presses the switch.
  function setUpThemeSwitch() {
    const button = byId("theme");
    const settings = document.documentElement.dataset;
    const systemIsDark = matchMedia("(prefers-color-scheme: dark)");
    const isDark = () => (settings.theme ? settings.theme === "dark" : systemIsDark.matches);
    const updateButton = () => button.setAttribute("aria-pressed", String(isDark()));

    button.addEventListener("click", () => {
      settings.theme = isDark() ? "light" : "dark";
      updateButton();
    });
    systemIsDark.addEventListener("change", updateButton);
    button.hidden = false;
    updateButton();
  }

  function setUpCopyButton(button) {
    const command = button.parentElement.querySelector("code");
    const status = button.parentElement.querySelector("[role=status]");

    button.hidden = false;
    button.addEventListener("click", async () => {
      try {
        await navigator.clipboard.writeText(command.textContent);
        status.textContent = "Copied.";
      } catch {
        // The browser has denied access to the clipboard.
        getSelection().selectAllChildren(command);
        status.textContent = "The command is selected. Copy it with the keyboard.";
      }
    });
  }

  function expandWhilePrinting() {
    let collapsed = [];
    addEventListener("beforeprint", () => {
      collapsed = collapsibles.filter((details) => !details.open);
      setOpen(collapsed, true);
    });
    addEventListener("afterprint", () => setOpen(collapsed, false));
  }

  function isShown(rowOrItem) {
    return !rowOrItem.element.hidden;
  }

  function setOpen(elements, open) {
    for (const details of elements) details.open = open;
  }
})();
