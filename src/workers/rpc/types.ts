/**
 * A worker declares its API as an interface with one method per request type. The method's parameter, if it has one,
 * lists the request's fields, and its return type is the value of the reply. Every type here derives from that interface.
 */

export type RpcParams<Api, Type extends keyof Api> = Type extends unknown
  ? Api[Type] extends (params: infer Params) => unknown
    ? Params
    : never
  : never;

export type RpcValue<Api, Type extends keyof Api> = Api[Type] extends (params: never) => infer Value ? Value : never;

/** A request of the given types, or of any type. */
export type RpcRequest<Api, Types extends keyof Api = keyof Api> = {
  [Type in Types]: { readonly type: Type } & RpcParams<Api, Type>;
}[Types];

/** `ErrorKind` lists the failures that the API expects. Any other exception in the worker is reported as `crashed`. */
export interface RpcFailure<ErrorKind extends string = never> {
  readonly kind: ErrorKind | 'crashed';
  readonly message: string;
}

/** A caller that needs only one of the two outcomes can read `value` or `error` without checking `ok`. */
export type RpcReply<Value, ErrorKind extends string = never> =
  | { readonly ok: true; readonly value: Value; readonly error?: undefined }
  | { readonly ok: false; readonly value?: undefined; readonly error: RpcFailure<ErrorKind> };

/** Sends a request and resolves with its reply. `NoReply` is the result when there can be no reply. */
export type RpcCall<Api, ErrorKind extends string = never, NoReply = never> = <Type extends keyof Api>(
  request: { readonly type: Type } & RpcParams<Api, Type>,
) => Promise<RpcReply<RpcValue<Api, Type>, ErrorKind> | NoReply>;

/** What the page posts to a worker. */
export interface RpcRequestMessage<Request = unknown> {
  readonly id: number;
  readonly request: Request;
}

/** What a worker posts to the page: exactly one for each request, with that request's `id`. */
export interface RpcReplyMessage<Reply = unknown> {
  readonly id: number;
  readonly reply: Reply;
}
