// The page's code removes the notice when it starts. If that code does not arrive, it is tried once more, then the notice is shown.
{
  const [TRIED, SLOW_MS] = ['orrery-reloaded', 20_000];
  const notice = () => document.getElementById('unloaded');
  const show = () => notice()?.removeAttribute('hidden');

  function check() {
    try {
      if (!notice()) return sessionStorage.removeItem(TRIED);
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
