export interface Sent {
  method?: string;
  headers?: Record<string, string>;
  body?: string;
}

export const posting = (body: unknown): Sent => ({ method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
