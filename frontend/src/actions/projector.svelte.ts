/** Shows a student's cluster on the projector. The presenter's window tells the projector's window, which is in the same browser. */
import { presentation } from '../settings/presentation.svelte';
import { currentBranch } from '../state/currentBranch.svelte';
import { type Address, route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { teaching } from './teaching.svelte';

/** `show`: from the presenter's window; "" returns. `shown`: the projector's answer. */
type Note = { show: string } | { shown: string };

const channelOf = () => new BroadcastChannel(`orrery-projector ${location.pathname}`);

class Projector {
  /** The student's branch that is on the projector; "": none. */
  shown = $state('');
  private channel: BroadcastChannel | null = null;
  private before: { branch: string; address: Address; wasPresenting: boolean } | null = null;

  /** `obeys`: whether this window is a projector now. Returns a function that stops. */
  listen(obeys: () => boolean): () => void {
    const channel = (this.channel = channelOf());
    channel.onmessage = ({ data }: MessageEvent<Note>) => {
      if ('shown' in data) this.shown = data.shown;
      else if (obeys()) this.visit(data.show);
    };
    return () => channel.close();
  }

  /** In the presenter's window. */
  ask(branch: string): void {
    this.channel?.postMessage({ show: branch } satisfies Note);
  }

  /** In the projector's window. The layout for presenting has no branch names. */
  visit(branch: string): void {
    const { before } = this;
    if (branch) {
      this.before ??= { branch: currentBranch.id, address: { view: route.view, part: route.part, choice: null }, wasPresenting: presentation.on };
      presentation.set(true);
      route.set({ view: route.cluster, choice: null, open: null });
      store.goTo(branch);
    } else if (before) {
      void (store.lesson ? teaching.send('return') : store.goTo(before.branch));
      route.set(before.address);
      presentation.set(before.wasPresenting);
    }
    this.tell(branch);
  }

  /** Also when the lesson has taken the projector elsewhere. */
  tell(branch: string): void {
    if (!branch) this.before = null;
    this.shown = branch;
    this.channel?.postMessage({ shown: branch } satisfies Note);
  }
}

export const projector = new Projector();
