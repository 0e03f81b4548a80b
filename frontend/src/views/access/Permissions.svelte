<script lang="ts">
  import LongName from '../../parts/LongName.svelte';
  import { api } from '../../state/api';
  import { t } from '../../text/index.svelte';
  import type { GrantedRule, Subject } from '../../wire';
  import { byResource, may, otherVerbs, VERBS, WILDCARDS } from './rights';

  const { subject, namespace, version }: { subject: Subject; namespace: string; version: number } = $props();
  let permissions = $state.raw<GrantedRule[]>([]);
  const rows = $derived(byResource(permissions.map((rule) => ({ ...rule, source: sourceOf(rule) }))));

  function sourceOf({ source, authorizer, servers }: GrantedRule): string {
    const giver = source || (authorizer === 'Node' ? t('rights.ofNode') : authorizer);
    return servers.length > 0 ? `${giver} (${servers.join(', ')})` : giver;
  }

  $effect(() => {
    void version;
    let isCurrent = true;
    api.rights(subject.user, subject.groups, namespace).then(
      (found) => isCurrent && (permissions = found),
      () => (permissions = []),
    );
    return () => (isCurrent = false);
  });
</script>

<section class="column gap-8">
  <h3>{t('rights.all', { name: subject.name })}</h3>
  {#if permissions.some(({ authorizer }) => authorizer === 'Webhook')}<p class="muted" data-testid="rights-incomplete">{t('rights.incomplete')}</p>{/if}
  <table class="table" data-testid="permissions">
    <thead class="on-ground">
      <tr>
        <th>{t('rights.resource')}</th>
        {#each VERBS as verb (verb)}<th class="mono text-center">{verb}</th>{/each}
        <th>{t('rights.source')}</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row.resource + row.names.join())}
        {const wildcard = $derived(Object.hasOwn(WILDCARDS, row.resource) ? WILDCARDS[row.resource] : undefined)}
        <tr>
          <td class={['keep-words', { mono: !wildcard }]}>
            {#if wildcard}{t(wildcard)}{:else}<LongName text={row.resource} />{/if}
            {#if row.names.length > 0}<span class="muted"><LongName text={row.names.join(', ')} /></span>{/if}
            {#if otherVerbs(row).length > 0}<span class="muted">({otherVerbs(row).join(', ')})</span>{/if}
          </td>
          {#each VERBS as verb (verb)}<td class="text-center text-ok">{#if may(row, verb)}<span aria-hidden="true">✓</span><span class="sr">{t('rights.yes')}</span>{/if}</td>{/each}
          <td class="muted"><LongName text={row.sources.join('; ')} /></td>
        </tr>
      {:else}
        <tr><td colspan={VERBS.length + 2} class="muted">{t('rights.none')}</td></tr>
      {/each}
    </tbody>
  </table>
</section>

<style>
  td:first-child,
  td:last-child {
    min-width: 13.5rem;
    overflow-wrap: normal;
  }
</style>
