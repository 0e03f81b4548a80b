/** What this person may do. Without a class everybody may do everything. */
import { api } from './api';
import { currentBranch } from './currentBranch.svelte';
import { WITHOUT_CLASS } from '../backends/backend';
import { backend } from '../backends/current';
import { keepValue, keptValue } from '../model/kept';
import { store } from './store.svelte';
import { exercise } from './exercise.svelte';
import type { BranchView } from '../wire';

/** What a control can need: to act in the branch on the screen, to make a branch, to be the presenter, or something that an
 * exercise must allow. Scenes and the buttons that deploy examples need `faults`. `server` is all that a saved file cannot show. */
export const NEEDS = ['act', 'branch', 'present', 'faults', 'repair', 'images', 'why', 'pictures', 'server'] as const;
export type Need = (typeof NEEDS)[number];

const MARK = '#present=';
const CHOSEN_ADDRESS = 'orrery.joinAddress';
const RETRY_MS = 2000;

/** The presenter's secret in the page's address. It is removed from there, so that a projector does not show it. */
export function takeSecret(): string | null {
  if (!location.hash.startsWith(MARK)) return null;
  const secret = location.hash.slice(MARK.length);
  history.replaceState(null, '', `${location.pathname}${location.search}`);
  return secret;
}

class Access {
  view = $state.raw(WITHOUT_CLASS);
  /** Whether the server has told the role. */
  isKnown = $state(false);
  /** Resolves when the first answer about the role has come, or has failed. */
  known: Promise<unknown> = Promise.resolve();
  /** The QR code is on the screen. */
  inviting = $state(false);
  /** This page shows what the presenter looks at. */
  following = $state(true);
  /** The dialog that makes a branch of one's own is open. */
  joining = $state(false);
  /** The dialog that asks for a student's code is open. */
  enteringCode = $state(false);
  /** The dialog that signs a student out is open. */
  signingOut = $state(false);
  private chosenAddress = $state.raw(keptValue(CHOSEN_ADDRESS));
  private wasLost = false;
  private retry: ReturnType<typeof setTimeout> | undefined;

  /** The address to show the class: the presenter's choice while the server has it, or else the server's best guess. */
  get joinAddress(): string {
    return this.view.addresses.find(({ url }) => url === this.chosenAddress)?.url ?? this.view.address;
  }

  chooseAddress(url: string): void {
    this.chosenAddress = url;
    keepValue(CHOSEN_ADDRESS, url);
  }

  /** Adopts a choice that the presenter has made in another window. */
  recallAddress(): void {
    this.chosenAddress = keptValue(CHOSEN_ADDRESS);
  }

  /** Updates the addresses, and leaves the role as it is. */
  async loadAddresses(): Promise<void> {
    const { address, addresses, address_advice } = await api.access();
    const view = { ...this.view, address, addresses, address_advice };
    if (JSON.stringify(view) !== JSON.stringify(this.view)) this.view = view;
  }

  get follows(): boolean {
    return this.view.is_class && this.view.role !== 'presenter' && this.following && !store.inExam;
  }

  may(need: Need | undefined): boolean {
    if (!backend.isLive) return need === undefined || need === 'why' || need === 'pictures';
    if (need === 'server') return true;
    if (need === 'act') return this.actsHere;
    if (store.inExam) return need === undefined;
    if (need === 'branch') return this.view.role !== 'viewer';
    if (need === 'why' || need === 'pictures') return exercise.allows(need) || !this.isOwnHere;
    if (need === 'faults' || need === 'repair' || need === 'images') return this.actsHere && exercise.allows(need);
    return need === undefined || this.view.role === 'presenter';
  }

  get mine(): BranchView | undefined {
    return store.branches.find((branch) => this.owns(branch));
  }

  /** The branches that this person can open: not those with another student's exercise. */
  get branches(): readonly BranchView[] {
    return store.branches.filter((branch) => !branch.is_private || this.view.role === 'presenter' || branch.owner === this.view.person);
  }

  /** Whether this person may act in the branch on the screen. */
  get actsHere(): boolean {
    if (this.view.role === 'presenter') return backend.isLive;
    // While the page changes to another branch, actions still go to the old one.
    return [currentBranch.id, store.run?.branch].every((id) => store.branches.some((branch) => branch.id === id && this.owns(branch)));
  }

  /** Whether the branch on the screen is this person's own. The presenter may also act in those of others. */
  get isOwnHere(): boolean {
    return this.actsHere && ['', this.view.person].includes(store.branch?.owner ?? '');
  }

  /** Reads the role; with the secret in the address, this person becomes the presenter. */
  start(): Promise<void> {
    const started = this.signIn();
    this.known = started.catch(() => undefined);
    return started;
  }

  private async signIn(): Promise<void> {
    const secret = takeSecret();
    try {
      if (secret) {
        this.view = await api.present(secret);
        store.reconnect();
        this.inviting = this.view.is_shared;
      }
    } finally {
      await this.load();
    }
  }

  /** Reads the role. A page that does not know its role yet keeps asking until the server answers. */
  async load(): Promise<void> {
    try {
      this.view = await api.access();
      this.isKnown = true;
    } finally {
      clearTimeout(this.retry);
      if (!this.isKnown) this.retry = setTimeout(() => void this.load().catch(() => undefined), RETRY_MS);
    }
  }

  /** Reads a student's role when the connection is back: the server closes it when it replaces their code. */
  noteConnection(isLost: boolean): void {
    if (this.wasLost && !isLost && this.view.student_id) this.load().catch(() => undefined); // asked again on the next connection
    this.wasLost = isLost;
  }

  async leave(): Promise<void> {
    this.inviting = false;
    this.view = await api.leaveRole();
  }

  private owns(branch: BranchView): boolean {
    return this.view.role === 'participant' && branch.owner === this.view.person && branch.state !== 'failed';
  }
}

export const access = new Access();
