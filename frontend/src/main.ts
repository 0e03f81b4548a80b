import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '@fontsource-variable/noto-sans-kr';
import './style/tokens.css';
import './style/base.css';
import './parts/parts.css';
import './style/layout.css';
import './style/phone.css';
import './app/access/watchData';
import { mount } from 'svelte';
import App from './app/App.svelte';
import { file } from './backends/current';
import { settings } from './settings/settings.svelte';
import { setUpFiles } from './actions/files';
import { teaching } from './actions/teaching.svelte';

const target = document.getElementById('app');
if (!target) throw new Error('the page shell has no element with the id "app"');

// Must come first: otherwise everything would be drawn twice, first with the wrong language and size.
settings.start();
settings.apply();
setUpFiles();

/** Replaces the prerendered frame and mounts the page without a repaint in between. */
const show = () => {
  target.replaceChildren();
  if (teaching.isDesk) void import('./teaching/Desk.svelte').then(({ default: Desk }) => mount(Desk, { target }));
  else mount(App, { target });
};

if (file) import('./teaching/saved/playing/start').then(({ openSaved }) => openSaved(file!)).then(show, () => (document.getElementById('unreadable')!.hidden = false));
else show();
