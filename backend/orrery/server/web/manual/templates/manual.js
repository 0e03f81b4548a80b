// Uses the theme that was chosen on the page, or else the system's. This runs before anything is painted.
{
  const isLight = matchMedia('(prefers-color-scheme: light)').matches;
  let chosen;
  try {
    chosen = JSON.parse(localStorage.getItem('orrery'))?.theme;
  } catch {
    // the browser keeps nothing for this site
  }
  document.documentElement.dataset.theme = chosen ?? (isLight ? 'light' : 'dark');
}

// A tab that came here from the page still stores a student's drafts and terminal. It offers them to a tab that signs
// out, and then removes them, as the page does in browserWork.ts and browserData.ts.
{
  const GENERATION = 'orrery-generation';
  const page = new URL('..', document.currentScript.src).pathname;
  const keys = () => Object.keys(sessionStorage).filter((key) => page === '/' || key.startsWith('orrery'));
  const forget = () => {
    const generation = localStorage.getItem(GENERATION) ?? '';
    if (generation === '' || sessionStorage.getItem(GENERATION) === generation) return;
    for (const key of keys()) sessionStorage.removeItem(key);
    sessionStorage.setItem(GENERATION, generation);
  };
  try {
    forget();
    for (const event of ['storage', 'pageshow', 'visibilitychange']) addEventListener(event, forget);
    const tabs = new BroadcastChannel(`orrery-work ${page}`);
    tabs.onmessage = ({ data }) => {
      forget();
      if (data === 'ask') tabs.postMessage(keys().map((key) => [key, sessionStorage.getItem(key)]));
    };
  } catch {
    // the browser keeps nothing for this site
  }
}
