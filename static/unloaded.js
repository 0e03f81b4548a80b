// The page's code removes the notice when it starts. If that code or a style sheet does not arrive, the page is loaded once more.
{
  const [TRIED, SLOW_MS] = ['orrery-reloaded', 20_000];
  const FIRST_STYLES = 'link[rel=stylesheet]:not([crossorigin])'; // the others are added later, and may still be loading
  const notice = () => document.getElementById('unloaded');
  const show = () => notice()?.removeAttribute('hidden');

  function hasRules({ sheet }) {
    try {
      return sheet.cssRules.length > 0;
    } catch {
      return false;
    }
  }

  function check() {
    try {
      if (!notice() && [...document.querySelectorAll(FIRST_STYLES)].every(hasRules)) return sessionStorage.removeItem(TRIED);
      if (sessionStorage.getItem(TRIED)) return show();
      sessionStorage.setItem(TRIED, 'yes');
      location.reload();
    } catch {
      show();
    }
  }

  addEventListener('click', ({ target }) => target.closest?.('#unloaded button') && location.reload());
  setTimeout(show, SLOW_MS);
  if (document.readyState === 'complete') check();
  else addEventListener('load', check);
}
