/**
 * The public names of Node 20 to 26, by module or object. `node.slow.test.ts` lists any that the running Node adds.
 *
 * A stored run's hash can cover a stack trace, and so the positions of the code after this table in the bundle. When
 * you add a name, keep the number of line breaks in the texts, and the length of what follows the last one.
 */
export const NODE_NAMES: Readonly<Record<string, string>> = {
  globalThis: `AbortController AbortSignal AggregateError Array ArrayBuffer AsyncDisposableStack Atomics BigInt
    BigInt64Array BigUint64Array Blob Boolean BroadcastChannel Buffer ByteLengthQueuingStrategy CloseEvent
    CompressionStream CountQueuingStrategy Crypto CryptoKey CustomEvent DOMException DataView Date DecompressionStream
    DisposableStack Error ErrorEvent EvalError Event EventTarget File FinalizationRegistry Float16Array Float32Array
    Float64Array FormData Function Headers Infinity Int16Array Int32Array Int8Array Intl Iterator JSON Map Math
    MessageChannel MessageEvent MessagePort NaN Navigator Number Object Performance PerformanceEntry PerformanceMark
    PerformanceMeasure PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming Promise Proxy
    QuotaExceededError RangeError ReadableByteStreamController ReadableStream ReadableStreamBYOBReader
    ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader ReferenceError Reflect RegExp
    Request Response Set SharedArrayBuffer Storage String SubtleCrypto SuppressedError Symbol SyntaxError Temporal
    TextDecoder TextDecoderStream TextEncoder TextEncoderStream TransformStream TransformStreamDefaultController
    TypeError URIError URL URLPattern URLSearchParams Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap
    WeakRef WeakSet WebAssembly WebSocket WritableStream WritableStreamDefaultController WritableStreamDefaultWriter atob
    btoa clearImmediate clearInterval clearTimeout console crypto decodeURI decodeURIComponent encodeURI
    encodeURIComponent escape eval fetch global globalThis isFinite isNaN navigator parseFloat parseInt performance
    process queueMicrotask sessionStorage setImmediate setInterval setTimeout structuredClone undefined unescape`,
  buffer: `Blob Buffer File INSPECT_MAX_BYTES SlowBuffer atob btoa constants isAscii isLatin1 isUtf8 kMaxLength
    kStringMaxLength resolveObjectURL transcode`,
  crypto: `Certificate Cipher Cipheriv Decipher Decipheriv DiffieHellman DiffieHellmanGroup ECDH Hash Hmac KeyObject Sign
    Verify X509Certificate argon2 argon2Sync checkPrime checkPrimeSync constants createCipheriv createDecipheriv
    createDiffieHellman createDiffieHellmanGroup createECDH createHash createHmac createMac createPrivateKey
    createPublicKey createSecretKey createSign createVerify decapsulate diffieHellman encapsulate generateKey
    generateKeyPair generateKeyPairSync generateKeySync generatePrime generatePrimeSync getCipherInfo getCiphers
    getCurves getDiffieHellman getFips getHashes getMacs getRandomValues hash hkdf hkdfSync parsePKCS12 pbkdf2 pbkdf2Sync
    privateDecrypt privateEncrypt publicDecrypt publicEncrypt randomBytes randomFill randomFillSync randomInt randomUUID
    randomUUIDv7 scrypt scryptSync secureHeapUsed setEngine setFips sign subtle timingSafeEqual verify webcrypto`,
  events: `EventEmitter EventEmitterAsyncResource addAbortListener captureRejectionSymbol captureRejections
    defaultMaxListeners errorMonitor getEventListeners getMaxListeners init listenerCount on once setMaxListeners
    usingDomains`,
  os: `EOL arch availableParallelism constants cpus devNull endianness freemem getPriority homedir hostname loadavg
    machine networkInterfaces platform release setPriority tmpdir totalmem type uptime userInfo version`,
  perf_hooks: `Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
    PerformanceObserverEntryList PerformanceResourceTiming constants createHistogram createSlidingWindowHistogram
    eventLoopUtilization importHistogram monitorEventLoopDelay performance timerify`,
  process: `abort addUncaughtExceptionCaptureCallback allowedNodeEnvironmentFlags arch argv argv0 assert availableMemory
    binding chdir config constrainedMemory cpuUsage cwd debugPort dlopen emitWarning env execArgv execPath execve exit
    features finalization getActiveResourcesInfo getBuiltinModule getegid geteuid getgid getgroups getuid
    hasUncaughtExceptionCaptureCallback hrtime initgroups kill loadEnvFile memoryUsage moduleLoadList nextTick
    noProcessWarnings openStdin pid platform ppid reallyExit ref release report resourceUsage setSourceMapsEnabled
    setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid sourceMapsEnabled stderr stdin stdout
    threadCpuUsage title umask unref uptime version versions`,
  timers: `active clearImmediate clearInterval clearTimeout enroll promises setImmediate setInterval setTimeout
    unenroll`,
  "timers/promises": `scheduler setImmediate setInterval setTimeout`,
  url: `URL URLPattern URLSearchParams Url domainToASCII domainToUnicode fileURLToPath fileURLToPathBuffer format
    parse pathToFileURL resolve resolveObject urlToHttpOptions`,
  util: `MIMEParams MIMEType TextDecoder TextEncoder aborted callbackify convertProcessSignalToExitCode debounce debug
    debuglog deprecate diff format formatWithOptions getCallSite getCallSites getSystemErrorMap getSystemErrorMessage
    getSystemErrorName inherits inspect isArray isBoolean isBuffer isDate isDeepStrictEqual isError isFunction isNull
    isNullOrUndefined isNumber isObject isPartialDeepStrictEqual isPrimitive isRegExp isString isSymbol isUndefined log
    markPromiseAsHandled parseArgs parseEnv promisify setTraceSigInt stripVTControlCharacters styleText throttle
    toUSVString transferableAbortController transferableAbortSignal types`,
  console: `Console assert clear context count countReset createTask debug dir dirxml error group groupCollapsed
    groupEnd info log profile profileEnd table time timeEnd timeLog timeStamp trace warn`,
  performance: `addEventListener clearMarks clearMeasures clearResourceTimings dispatchEvent eventLoopUtilization
    getEntries getEntriesByName getEntriesByType mark markResourceTiming measure nodeTiming now removeEventListener
    setResourceTimingBufferSize timerify toJSON`,
  "process.stdout": `addListener cork destroy emit end eventNames getMaxListeners listenerCount listeners off on once
    pipe prependListener prependOnceListener rawListeners removeAllListeners removeListener setDefaultEncoding
    setMaxListeners uncork write`,
  Hash: `addListener asIndexedPairs compose copy cork destroy digest drop emit end eventNames every filter find
    flatMap forEach getMaxListeners isPaused iterator listenerCount listeners map off on once pause pipe
    prependListener prependOnceListener push rawListeners read readableBuffer reduce removeAllListeners removeListener resume write
    setDefaultEncoding setEncoding setMaxListeners some take toArray uncork unpipe unshift update wrap`,
  "Event.prototype": `composedPath initEvent preventDefault stopImmediatePropagation stopPropagation`,
  Array: `fromAsync`,
  JSON: `isRawJSON rawJSON`,
  Buffer: `copyBytesFrom stringLength`,
};
