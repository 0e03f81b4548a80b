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
