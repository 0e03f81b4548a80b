<!-- The answer to a question: the verdict, and what each authorizer says, in the order in which API servers ask them. -->
<script lang="ts">
  import CheckedRules from '../../parts/CheckedRules.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import type { AccessAnswer } from '../../wire';

  const { answer }: { answer: AccessAnswer } = $props();
  const allowing = $derived(answer.checked.find((check) => check.allows));
</script>

<div class="column gap-8" aria-live="polite" data-testid="judgement" data-allowed={answer.allowed} data-verdict={answer.verdict}>
  <p class={['weight-650 inline-aligned gap-6', { 'text-ok': answer.allowed, 'text-red': answer.verdict === 'refused' }]}>
    {#if answer.allowed || answer.verdict === 'refused'}<Icon name={answer.allowed ? 'tick' : 'cross'} size={1.2} />{/if}{t(`rights.${answer.verdict}`)}
  </p>
  {#each answer.chains as { servers, verdict, opinions } (servers.join())}
    {#if answer.chains.length > 1}<p class="weight-650">{servers.join(', ')}: {t(`rights.${verdict}`)}</p>{/if}
    <table class="table" aria-label={t('rights.authorizers')}>
      <tbody>
        {#each opinions as { authorizer, says, reason }, i (i)}
          <tr data-testid="opinion-{authorizer}" data-says={says}>
            <td class="mono nowrap">{i + 1}. {authorizer}</td>
            <td class={['nowrap', { 'text-ok': says === 'allow', muted: says === 'unasked' }]}>{t(`rights.says.${says}`)}</td>
            <td class="w-full">
              {#if authorizer === 'system:masters'}<p class="muted">{t('rights.masters')}</p>{/if}
              {#if authorizer === 'anonymous-auth'}<p class="muted">{t('rights.noAnonymous')}</p>{/if}
              {#if says === 'unknown'}<p class="muted">{t('rights.webhookNote')}</p>{/if}
              {#if reason}<p class="muted break-anywhere">{reason}</p>{/if}
              {#if authorizer === 'RBAC' && says !== 'unasked'}
                {#if allowing}<p class="mono break-anywhere">{allowing.rule}</p>{/if}
                <CheckedRules judgement={{ ...answer, allowed: says === 'allow' }} />
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/each}
</div>

<style>
  td {
    vertical-align: baseline;
  }
</style>
