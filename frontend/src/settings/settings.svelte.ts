/** The user's settings: language, theme, size. They are kept in the browser. */
import { presentation } from './presentation.svelte';

export type Language = 'ko' | 'en';
export type Theme = 'dark' | 'light';

const KEY = 'orrery';
const PHONE_PX = 700;
const MIN_FOR_TWO = 1470;

interface Kept {
  language?: Language;
  theme?: Theme;
  panel?: boolean;
  beside?: boolean;
}

function kept(): Kept {
  try {
    return (JSON.parse(localStorage.getItem(KEY) ?? '{}') as Kept | null) ?? {};
  } catch {
    return {};
  }
}

/** Whether a window gets the layout for phones, upright or turned. */
const isPhone = (width: number, height: number) => width < PHONE_PX || (width < 1000 && height < 500);

/** Pixels of 16 units: 13 at 1280x720 and below, 16 at 1920x1080, proportional above; 15 on a phone. While presenting: 17 at 1280x720. */
export function rootPixels(width: number, height: number, presenting: boolean): number {
  if (width < PHONE_PX || (width < 1000 && height < PHONE_PX)) return 15;
  if (presenting) return Math.max(15, 17 * Math.min(width / 1280, height / 720));
  const by = (value: number, small: number, large: number) =>
    value <= large ? 13 + (3 * (value - small)) / (large - small) : (16 * value) / large;
  return Math.max(13, Math.min(by(width, 1280, 1920), by(height, 720, 1080)));
}

class Settings {
  language = $state<Language>('ko');
  /** Null: follows the system's theme. */
  private chosenTheme = $state<Theme | null>(null);
  private systemTheme = $state<Theme>('dark');
  panel = $state(true);
  /** The stage is shown next to the current view. */
  beside = $state(false);
  /** Pixels of one rem. */
  rem = $state(16);
  width = $state(1920);
  height = $state(1080);
  readonly phone = $derived(isPhone(this.width, this.height));
  /** A phone that is too narrow for two columns. */
  readonly upright = $derived(this.phone && this.width < 600);

  get theme(): Theme {
    return this.chosenTheme ?? this.systemTheme;
  }

  /** Choosing the system's theme follows the system again. */
  set theme(theme: Theme) {
    this.chosenTheme = theme === this.systemTheme ? null : theme;
  }

  switchTheme(): void {
    this.theme = this.theme === 'dark' ? 'light' : 'dark';
  }

  switchLanguage(): void {
    this.language = this.language === 'ko' ? 'en' : 'ko';
  }

  /** The window's width in units; 16 are one rem. */
  get units(): number {
    return (this.width / this.rem) * 16;
  }

  /** On a tablet the stage would be too small to read next to a view. */
  get roomForTwo(): boolean {
    return this.units >= MIN_FOR_TWO;
  }

  /** Called once, before anything is drawn. */
  start(): void {
    const saved = kept();
    const query = new URLSearchParams(location.search);
    this.language = pick(query.get('lang'), ['ko', 'en']) ?? saved.language ?? (navigator.language.startsWith('ko') ? 'ko' : 'en');
    this.chosenTheme = pick<Theme>(query.get('theme'), ['dark', 'light']) ?? saved.theme ?? null;
    this.followSystem();
    presentation.on = query.has('projector');
    this.panel = saved.panel ?? true;
    this.beside = saved.beside ?? false;
    const measure = () => {
      this.width = innerWidth;
      this.height = innerHeight;
    };
    measure();
    addEventListener('resize', measure);
  }

  private followSystem(): void {
    const light = matchMedia('(prefers-color-scheme: light)');
    const read = () => (this.systemTheme = light.matches ? 'light' : 'dark');
    read();
    light.addEventListener('change', read);
  }

  /** Runs in an effect: applies the settings to the page and stores them. */
  apply(): void {
    this.rem = rootPixels(this.width, this.height, presentation.on);
    const root = document.documentElement;
    root.style.fontSize = `${this.rem}px`;
    root.lang = this.language;
    root.dataset['theme'] = this.theme;
    root.dataset['presenting'] = String(presentation.on);
    root.toggleAttribute('data-phone', this.phone);
    root.toggleAttribute('data-upright', this.upright);
    const { language, panel, beside } = this;
    const theme = this.chosenTheme ?? undefined;
    try {
      localStorage.setItem(KEY, JSON.stringify({ language, theme, panel, beside }));
    } catch {
      // Without storage the settings are lost on reload.
    }
    // The server needs them for the prerendered frame, before the script runs.
    const cookie = `orrery=${language}.${theme ?? ''}; path=/; max-age=31536000; samesite=strict`;
    document.cookie = location.protocol === 'https:' ? `__Host-${cookie}; secure` : cookie;
  }
}

function pick<T extends string>(value: string | null, from: readonly T[]): T | undefined {
  return from.find((item) => item === value);
}

export const settings = new Settings();

const calm = typeof matchMedia === 'function' ? matchMedia('(prefers-reduced-motion: reduce)') : null;

export function reducedMotion(): boolean {
  return calm?.matches ?? false;
}
