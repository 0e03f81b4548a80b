// Shows the first picture in the language and theme that the page will choose. With a server, that does this.
{
  let kept = {};
  try {
    kept = JSON.parse(localStorage.getItem('orrery')) ?? {};
  } catch {
    // the browser keeps nothing for this page
  }
  const asked = new URLSearchParams(location.search);
  const root = document.documentElement;
  root.lang = [asked.get('lang'), kept.language, navigator.language.slice(0, 2), 'en'].find((name) => ['ko', 'en'].includes(name));
  root.dataset.theme = [asked.get('theme'), kept.theme, root.dataset.theme].find((name) => ['dark', 'light'].includes(name));
  document.getElementById('app').append(document.getElementById(`still-${root.lang}`)?.content ?? '');
}
