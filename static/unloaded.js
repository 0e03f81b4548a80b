// If the page's code or a style sheet does not arrive, the page is loaded once more, and then says so. That code empties #app when it starts.
{
  const [TRIED, SLOW_MS] = ['orrery-reloaded', 20_000];
  const NOTICE = `<div id="unloaded" role="alert" style="position: fixed; z-index: 100; inset: 40% 1rem auto; padding: 1rem; text-align: center; color: CanvasText; background: Canvas; border: 1px solid">
    <p lang="en">This page could not be loaded. Check your network connection.</p>
    <p lang="ko">페이지의 코드를 받지 못했습니다. 네트워크를 확인하세요.</p>
    <button class="button primary"><span lang="en">Try again</span> · <span lang="ko">다시 시도</span></button>
  </div>`;
  const byId = (id) => document.getElementById(id);
  const hasStarted = () => byId('app')?.querySelector('#unstarted, #unloaded, template') === null;
  // The others are added later, and may still be loading.
  const firstStyles = () => [...document.querySelectorAll('link[rel=stylesheet]:not([crossorigin])')];

  function show() {
    document.body ??= document.createElement('body');
    if (!byId('unloaded')) (byId('app') ?? document.body).insertAdjacentHTML('beforeend', NOTICE);
  }

  function hasRules({ sheet }) {
    try {
      return sheet.cssRules.length > 0;
    } catch {
      return false;
    }
  }

  function check() {
    const isComplete = hasStarted() && firstStyles().every(hasRules);
    try {
      if (isComplete) return sessionStorage.removeItem(TRIED);
      if (sessionStorage.getItem(TRIED)) return show();
      sessionStorage.setItem(TRIED, 'yes');
      location.reload();
    } catch {
      if (!isComplete) show(); // a browser may forbid storage
    }
  }

  /** A browser paints nothing while it waits for a style sheet or a plain script. */
  function onSlow() {
    if (hasStarted()) return;
    if (document.readyState !== 'loading' && firstStyles().every(({ sheet }) => sheet)) return show();
    stop();
    check();
  }

  addEventListener('click', ({ target }) => target.closest?.('#unloaded button') && location.reload());
  setTimeout(onSlow, SLOW_MS);
  if (document.readyState === 'complete') check();
  else addEventListener('load', check);
}
