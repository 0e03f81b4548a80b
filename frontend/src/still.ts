/**
 * Prerenders the page's frame, which the server sends in the HTML and which is visible until the script runs. It is made
 * when the bundle is built.
 */
import { render } from 'svelte/server';
import App from './app/App.svelte';
import { settings, type Language } from './settings/settings.svelte';

export function still(language: Language): string {
  settings.language = language;
  // Whatever may be absent or sized differently in a small window is left to the live page.
  settings.panel = false;
  return render(App)
    .body.replace(/<!--.*?-->/g, '')
    .replace(/(<nav[^>]*>).*?(?=<\/nav>)/s, '$1')
    .replace(/ (data-testid|title|aria-current)="[^"]*"/g, '');
}
